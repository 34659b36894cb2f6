#include "cluster/worker/key_preparer.h"

#include <atomic>
#include <filesystem>
#include <thread>

#include <gmock/gmock.h>
#include <sys/resource.h>

#include "base/crypto/sha256.h"
#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "base/test_timeout.h"
#include "cluster/worker/circuit_cache.h"
#include "cluster/worker/test_cpu_time.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::cluster::worker {
namespace {

using statement::Timing;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr std::uint64_t kKeyBytes = 1000;

// A fake prover whose keys are strings. A key's cache is that string, followed by its sources.
class TextProver final : public proofs::Prover {
 public:
  struct Key final : proofs::LoadedFile {
    explicit Key(std::string_view content) : text(content) {}
    [[nodiscard]] std::uint64_t memory_bytes() const override { return kKeyBytes + cache_bytes; }
    [[nodiscard]] bool can_have_cache() const override { return text != "plonk"; }
    [[nodiscard]] bool has_refuted_cache() const override { return is_refuted; }
    const std::string text;
    mutable std::atomic<std::size_t> cache_bytes = 0;
    mutable std::atomic<bool> is_refuted = false;
    mutable base::SharedBytes cache;
  };

  [[nodiscard]] prover::Job new_job() const override {
    static base::SystemRandom random;
    return {prover::math::portable_kernels(), random};
  }
  [[nodiscard]] statement::ProofSystems proof_systems() const override { return {"text"}; }
  base::Result<proofs::LoadedFileRef> load(proofs::FileKind, base::MappedFile file) const override {
    return proofs::LoadedFileRef(std::make_shared<Key>(base::as_text(file.bytes())));
  }
  base::Result<statement::JsonProof> prove(const proofs::ProofTask&, const proofs::GetFile&,
                                           const prover::Job&) const override {
    return base::Error{base::ErrorCode::internal, "makes no proofs"};
  }
  base::Result<proofs::NewKey> make_key(const statement::Shape&,
                                        const prover::Job&) const override {
    return base::Error{base::ErrorCode::internal, "makes no keys"};
  }

  base::Result<base::SharedBytes> make_cache(const proofs::CacheTask& task,
                                             const prover::Job& job) const override {
    memory_bytes = task.memory_bytes;
    threads = job.threads;
    niceness = ::getpriority(PRIO_PROCESS, 0);
    ++begun;
    if (uses_cpu) spend_cpu_time(std::chrono::milliseconds(2));
    do {
      job.progress(0, "");
      if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "stop"};
      ++steps;
      std::this_thread::yield();
    } while (keeps_running);
    std::string cache = dynamic_cast<const Key&>(task.key).text + ":";
    if (task.built_in) cache += task.built_in->id();
    if (task.constraints) cache += base::as_text(*task.constraints);
    if (cache.ends_with("foreign")) return base::Error{base::ErrorCode::conflict, "foreign"};
    if (task.program)
      cache += "/" + base::to_string(*task.program) + "/" + std::string(name_of(task.timing));
    if (task.references) {
      cache += "+" + base::to_string(task.references->program);
      for (const std::string_view inputs : task.references->inputs)
        cache.append("+").append(inputs);
    }
    if (task.references && is_slow) return base::Error{base::ErrorCode::deadline_exceeded, "slow"};
    if (cache.ends_with("wrong")) return base::Error{base::ErrorCode::failed_precondition, "wrong"};
    return base::SharedBytes::of(base::mapped_file(base::as_bytes(cache)));
  }
  base::Status use_cache(const proofs::LoadedFile& file,
                         const base::SharedBytes& cache) const override {
    const auto& key = dynamic_cast<const Key&>(file);
    if (!base::as_text(cache.bytes).starts_with(key.text + ":")) {
      return base::Error{base::ErrorCode::data_loss, "it is of another key"};
    }
    if (before_use) std::exchange(before_use, {})();
    key.cache = cache;
    key.cache_bytes = cache.bytes.size();
    key.is_refuted = false;
    return {};
  }

  std::atomic<bool> keeps_running = false;  // While it is true, make_cache() does not return.
  std::atomic<bool> is_slow = false;        // While it is true, references exceed their time.
  std::atomic<bool> uses_cpu = false;
  mutable std::atomic<std::uint64_t> begun = 0, steps = 0, memory_bytes = 0, threads = 0;
  mutable std::atomic<int> niceness = 0;
  mutable std::function<void()> before_use;  // The next use_cache() calls this.
};

class KeyPreparerTest : public testing::Test {
 protected:
  static constexpr unsigned kProofs = 3;
  static constexpr const char *kOne = "\x1ex", *kTwo = "\x1ex\x1ey", *kWrong = "\x1ewrong";

  void restart() {
    cache.reset();
    const auto fetch = [this](const std::string& digest, std::uint64_t,
                              const ArtifactFiles::Sink& sink, const std::stop_token&) {
      if (fetches_fail) return base::Status(disk_error({base::ErrorCode::internal, "full"}));
      for (const char* file :
           {"a", "b", "plonk", "r1cs", "foreign", "p", "q", kOne, kTwo, kWrong}) {
        if (digest_of(file) == digest) return sink(base::as_bytes(file));
      }
      return base::Status(base::Error{base::ErrorCode::not_found, "no such file"});
    };
    cache = CircuitCache::open(options, prover, fetch).value();
  }
  void restart_with_key_memory(std::uint64_t bytes) {
    options.max_key_memory_bytes = bytes;
    restart();
  }
  void SetUp() override { restart(); }

  static std::string digest_of(const char* file) {
    return base::digest_name(base::sha256(base::as_bytes(file)));
  }
  const TextProver::Key& load(const char* key, const KeyPreparer::Sources& sources = {}) {
    return dynamic_cast<const TextProver::Key&>(
        *cache->get(proofs::FileKind::key, digest_of(key), {}, sources).value());
  }
  void prove(const char* key, unsigned times, const KeyPreparer::Sources& sources = {}) {
    for (unsigned i = 0; i < times; ++i) {
      load(key, sources);
      cache->preparer().count_proof(digest_of(key), sources);
    }
  }
  static KeyPreparer::Sources with(const char* references, const char* program = "p") {
    return {{}, digest_of("r1cs"), digest_of(program), digest_of(references), {},
            {}, Timing::fastest};
  }
  static KeyPreparer::Sources of(const char* circuit, KeyPreparer::Sources sources) {
    sources.circuit = circuit;
    return sources;
  }
  // Lets each preparation end before the next proof.
  void prove_slowly(unsigned times, const KeyPreparer::Sources& sources, const char* key = "a") {
    for (unsigned i = 0; i < times; ++i) {
      prove(key, 1, sources);
      finish();
    }
  }
  KeyPreparer::Counts counts() { return cache->preparer().counts(); }
  void finish() {
    ASSERT_TRUE(base::eventually([&] { return counts().preparing == 0; }));
  }
  void begin_endless_preparation() {
    prover.keeps_running = true;
    prove("a", kProofs);
    ASSERT_TRUE(base::eventually([&] { return prover.steps > 0; }));
  }
  std::vector<std::string> caches_on_disk() {
    std::vector<std::string> caches;
    for (const auto& [name, content] : base::files_in(folder.path())) {
      if (name.ends_with(".prepared")) caches.push_back(content);
    }
    return caches;
  }
  std::filesystem::path cache_file(const char* key) {
    return folder.path() /
           (digest_of(key).substr(7) + ".fastest." + r1cs.r1cs_digest.substr(7) + ".prepared");
  }

  const KeyPreparer::Sources r1cs{.r1cs_digest = digest_of("r1cs"), .timing = Timing::fastest};
  base::TemporaryFolder folder;
  CircuitCache::Options options{
      .folder = folder.path(),
      .max_disk_bytes = 1 << 20,
      .max_key_memory_bytes = 2 * kKeyBytes,
      .preparing = {.after_proofs = kProofs, .pausing_computations = 2, .memory_bytes = 10'000}};
  std::atomic<bool> fetches_fail = false;
  TextProver prover;
  std::unique_ptr<CircuitCache> cache;
};

TEST_F(KeyPreparerTest, PreparesAKeyOnceAfterSomeProofs) {
  prove("a", kProofs - 1, r1cs);
  finish();
  EXPECT_EQ(prover.begun, 0U);
  prove("a", 1, r1cs);
  finish();
  EXPECT_EQ(counts().prepared, 1U);
  EXPECT_EQ(base::read_file(cache_file("a")).value(), "a:r1cs");
  EXPECT_EQ(load("a", r1cs).cache_bytes, 6U);
  EXPECT_EQ(prover.threads, 1U);
  EXPECT_EQ(prover.niceness, 19);
  prove("a", 2 * kProofs, r1cs);
  finish();
  EXPECT_EQ(prover.begun, 1U);
}

TEST_F(KeyPreparerTest, TakesNoConstraintsOfABuiltInCircuitFromOthers) {
  prove("a", kProofs, {statement::Shape{"test", {1}}, digest_of("r1cs")});
  finish();
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:test/1"));
}

TEST_F(KeyPreparerTest, UsesTheCacheAtOnceAfterARestart) {
  prove("a", kProofs);
  finish();
  restart();
  EXPECT_GT(load("a").cache_bytes, 0U);
  prove("a", kProofs);
  finish();
  EXPECT_EQ(prover.begun, 1U);
}

TEST_F(KeyPreparerTest, LeavesTheKeyOfAProofSystemWithoutCachesAlone) {
  prove("plonk", 2 * kProofs, r1cs);
  finish();
  EXPECT_EQ(prover.begun, 0U);
}

TEST_F(KeyPreparerTest, CanBeTurnedOff) {
  prove("a", kProofs);
  finish();
  options.preparing.after_proofs = 0;
  restart();
  prove("a", kProofs);
  finish();
  EXPECT_EQ(load("a").cache_bytes, 0U);
  EXPECT_EQ(prover.begun, 1U);
}

// This happens if a key is registered again with its .r1cs.
TEST_F(KeyPreparerTest, PreparesAgainWhenTheConstraintsBecomeKnown) {
  prove("a", kProofs, {.timing = Timing::fastest});
  finish();
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:"));
  EXPECT_EQ(load("a", r1cs).cache_bytes, 2U);
  prove("a", kProofs, r1cs);
  finish();
  EXPECT_EQ(load("a", r1cs).cache_bytes, 6U);
}

TEST_F(KeyPreparerTest, NoTaskUsesTheCacheOfOtherConstraints) {
  restart_with_key_memory(10 * kKeyBytes);
  prove("a", kProofs, r1cs);
  finish();
  for (int run = 0; run < 2; ++run) {
    EXPECT_EQ(load("a", r1cs).cache_bytes, 6U);
    EXPECT_EQ(load("a", {.timing = r1cs.timing}).cache_bytes, 0U);
    EXPECT_EQ(load("a", {.r1cs_digest = digest_of("foreign"), .timing = r1cs.timing}).cache_bytes,
              0U);
    EXPECT_EQ(
        load("a", {.built_in = statement::Shape{"test", {1}}, .timing = r1cs.timing}).cache_bytes,
        0U);
    EXPECT_THAT(cache->loaded_keys(), ElementsAre(digest_of("a")));
    restart();
  }
}

TEST_F(KeyPreparerTest, NoTaskUsesTheCacheOfAnotherTimingOrTheRangesOfAnotherProgram) {
  for (const Timing timing : {Timing::fastest, Timing::uniform}) {
    KeyPreparer::Sources sources{
        .r1cs_digest = r1cs.r1cs_digest, .program_digest = digest_of("p"), .timing = timing};
    EXPECT_EQ(load("a", sources).cache_bytes, 0U);
    prove_slowly(kProofs, sources);
    sources.program_digest = digest_of("q");
    EXPECT_EQ(load("a", sources).cache_bytes > 0, timing == Timing::fastest);
    prove_slowly(kProofs, {.timing = timing});
  }
  EXPECT_THAT(caches_on_disk(),
              testing::UnorderedElementsAre("a:r1cs", "a:r1cs/p/uniform", "a:", "a:"));
}

TEST_F(KeyPreparerTest, RemovesTheCachesOfOtherTimingsWhenItStarts) {
  const auto store = [&](const std::string& suffix, const char* content) {
    const std::string name = digest_of("a").substr(7) + suffix + ".prepared";
    ASSERT_TRUE(base::write_file(folder.path() / name, base::as_bytes(content)).ok());
  };
  for (const char* suffix : {"", ".built-in", ".default", ".default.wasm-12"}) store(suffix, "old");
  for (const char* suffix : {".uniform", ".fastest.built-in", ".12.ref-34"}) store(suffix, "kept");
  restart();
  EXPECT_THAT(caches_on_disk(), ElementsAre("kept", "kept", "kept"));
}

TEST_F(KeyPreparerTest, PreparesAgainWhenTheCircuitGetsReferences) {
  restart_with_key_memory(10 * kKeyBytes);
  prove("a", kProofs, r1cs);
  finish();
  EXPECT_EQ(load("a", with(kTwo)).cache_bytes, 6U);
  prove("a", kProofs, with(kTwo));
  finish();
  EXPECT_EQ(load("a", with(kTwo)).cache_bytes, 12U);
  EXPECT_THAT(caches_on_disk(), testing::UnorderedElementsAre("a:r1cs", "a:r1cs+p+x+y"));
}

TEST_F(KeyPreparerTest, NoTaskUsesTheCacheOfOtherReferencesOrOfAnotherProgram) {
  restart_with_key_memory(10 * kKeyBytes);
  KeyPreparer::Sources without_r1cs = with(kOne);
  without_r1cs.r1cs_digest = "";
  prove("a", kProofs, with(kOne));
  prove("a", kProofs, without_r1cs);
  finish();
  for (int run = 0; run < 2; ++run) {
    EXPECT_EQ(load("a", with(kOne)).cache_bytes, 10U);
    EXPECT_EQ(load("a", without_r1cs).cache_bytes, 6U);
    EXPECT_EQ(load("a", with(kTwo)).cache_bytes, 0U);
    EXPECT_EQ(load("a", with(kOne, "q")).cache_bytes, 0U);
    EXPECT_EQ(load("a", r1cs).cache_bytes, 0U);
    EXPECT_EQ(load("a", {.timing = r1cs.timing}).cache_bytes, 0U);
    EXPECT_THAT(cache->loaded_keys(), ElementsAre(digest_of("a")));
    restart();
  }
}

TEST_F(KeyPreparerTest, DoesWithoutReferencesThatAreUnusableOrMissing) {
  restart_with_key_memory(10 * kKeyBytes);
  for (const auto& [key, file] : {std::pair("a", kWrong), std::pair("b", "missing")}) {
    prove_slowly(3 * kProofs, with(file), key);
  }
  EXPECT_THAT(caches_on_disk(), testing::UnorderedElementsAre("a:r1cs", "b:r1cs"));
  EXPECT_EQ(prover.begun, 3U);
}

TEST_F(KeyPreparerTest, TheCacheThatIsReplacedTakesNoMemoryFromThePreparation) {
  prove_slowly(kProofs, r1cs);
  prove_slowly(kProofs, with(kOne));
  EXPECT_EQ(prover.begun, 2U);
  EXPECT_EQ(prover.memory_bytes, options.max_key_memory_bytes - kKeyBytes);
}

TEST_F(KeyPreparerTest, OtherReferencesStopThePreparationAndFreeTheKey) {
  restart_with_key_memory(10 * kKeyBytes);
  prover.keeps_running = true;
  prove("a", kProofs, of("vote", with(kOne)));
  ASSERT_TRUE(base::eventually([&] { return prover.steps > 0; }));
  const std::weak_ptr key =
      cache->get(proofs::FileKind::key, digest_of("a"), {}, of("vote", with(kOne))).value();
  load("a", of("vote", with(kTwo)));
  EXPECT_TRUE(base::eventually([&] { return key.expired(); }));
  EXPECT_THAT(caches_on_disk(), IsEmpty());
}

TEST_F(KeyPreparerTest, ACacheWithReferencesIsDeletedWhenNoCircuitHasThemAnyMore) {
  restart_with_key_memory(10 * kKeyBytes);
  prove_slowly(kProofs, of("vote", r1cs));
  prove_slowly(kProofs, of("vote", with(kOne)));
  EXPECT_EQ(counts().prepared, 1U);
  load("a", of("poll", with(kOne)));
  EXPECT_EQ(load("a", of("vote", r1cs)).cache_bytes, 6U);
  EXPECT_THAT(caches_on_disk(), testing::UnorderedElementsAre("a:r1cs", "a:r1cs+p+x"));
  load("a", of("poll", r1cs));
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:r1cs"));
  EXPECT_EQ(counts().prepared, 1U);
}

TEST_F(KeyPreparerTest, TriesSlowReferencesAgainEverMoreRarely) {
  prover.is_slow = true;
  prove_slowly(8 * kProofs, with(kOne));
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:r1cs"));
  EXPECT_EQ(prover.begun, 5U);  // Four tries had the references.
  prover.is_slow = false;
  prove_slowly(8 * kProofs, with(kOne));
  EXPECT_EQ(load("a", with(kOne)).cache_bytes, 10U);
}

TEST_F(KeyPreparerTest, TriesAgainWhenTheFilesCanBeFetched) {
  load("a", with(kOne));
  fetches_fail = true;
  prove_slowly(kProofs + 2, with(kOne));
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:"));
  fetches_fail = false;
  prove_slowly(2 * kProofs, with(kOne));
  EXPECT_EQ(load("a", with(kOne)).cache_bytes, 10U);
}

TEST_F(KeyPreparerTest, OnlyDigestsBecomeNamesOfFiles) {
  prove("a", kProofs, {.r1cs_digest = "sha256:../other"});
  finish();
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:"));
  EXPECT_FALSE(cache->get(proofs::FileKind::key, digest_of("a") + ".built-in", {}).ok());
}

TEST_F(KeyPreparerTest, DoesWithoutConstraintsThatAreForeignOrMissing) {
  restart_with_key_memory(10 * kKeyBytes);
  for (const auto& [key, file] : {std::pair("a", "foreign"), std::pair("b", "missing")}) {
    prove_slowly(3 * kProofs, {.r1cs_digest = digest_of(file)}, key);
  }
  EXPECT_THAT(caches_on_disk(), testing::UnorderedElementsAre("a:", "b:"));
  EXPECT_EQ(prover.begun, 3U);
}

TEST_F(KeyPreparerTest, ReplacesACacheThatTheProverRefusesOrThatIsTooLarge) {
  for (const std::string& wrong : {std::string("b:r1cs"), "a:" + std::string(kKeyBytes, 'x')}) {
    ASSERT_TRUE(base::write_file(cache_file("a"), base::as_bytes(wrong)).ok());
    restart();
    EXPECT_EQ(load("a", r1cs).cache_bytes, 0U);
    EXPECT_EQ(counts().discarded, 1U);
    EXPECT_THAT(caches_on_disk(), IsEmpty());
    prove("a", 1, r1cs);
    finish();
    EXPECT_THAT(caches_on_disk(), ElementsAre("a:r1cs"));
  }
}

TEST_F(KeyPreparerTest, ReplacesARefutedCacheOnceAndWithoutTheConstraints) {
  prove("a", kProofs, r1cs);
  finish();
  load("a", r1cs).is_refuted = true;
  prove("a", 1, r1cs);
  finish();
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:"));
  EXPECT_EQ(counts().prepared, 1U);

  load("a", r1cs).is_refuted = true;
  prove("a", 2 * kProofs, r1cs);
  finish();
  EXPECT_THAT(caches_on_disk(), IsEmpty());
  EXPECT_EQ(counts().prepared, 0U);
  EXPECT_EQ(counts().discarded, 2U);
}

TEST_F(KeyPreparerTest, ARefutedCacheStopsThePreparationWithReferences) {
  restart_with_key_memory(10 * kKeyBytes);
  prove_slowly(kProofs, r1cs);
  prover.keeps_running = true;
  prove("a", kProofs, with(kOne));
  ASSERT_TRUE(base::eventually([&] { return prover.begun == 2; }));
  load("a", with(kOne)).is_refuted = true;
  prove("a", 1, with(kOne));
  prover.keeps_running = false;
  finish();
  prove_slowly(kProofs, with(kOne));
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:"));
}

TEST_F(KeyPreparerTest, ARefutedCacheRulesOutOneThatIsJustFinished) {
  restart_with_key_memory(10 * kKeyBytes);
  prove_slowly(kProofs, r1cs);
  const TextProver::Key& key = load("a", with(kOne));
  prover.before_use = [&] {
    key.is_refuted = true;
    cache->preparer().count_proof(digest_of("a"), with(kOne));
  };
  prove_slowly(kProofs + 1, with(kOne));
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:"));
}

TEST_F(KeyPreparerTest, PausesWhileNoCoreIsFree) {
  const KeyPreparer::Computation first(cache->preparer(), 0);
  begin_endless_preparation();
  {
    const KeyPreparer::Computation second(cache->preparer(), 0);
    const std::uint64_t steps = prover.steps;
    for (int i = 0; i < 50; ++i) {
      prove("a", 1);
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    EXPECT_LE(prover.steps, steps + 1);
    prover.keeps_running = false;
  }
  finish();
  EXPECT_EQ(counts().prepared, 1U);
}

TEST_F(KeyPreparerTest, ShutdownStopsAPreparation) {
  begin_endless_preparation();
  cache.reset();
  EXPECT_THAT(caches_on_disk(), IsEmpty());
}

TEST_F(KeyPreparerTest, EvictionStopsAPausedPreparationAndFreesTheKey) {
  restart_with_key_memory(2 * kKeyBytes - 1);
  begin_endless_preparation();
  const std::weak_ptr key = cache->get(proofs::FileKind::key, digest_of("a"), {}).value();
  const KeyPreparer::Computation first(cache->preparer(), 0), second(cache->preparer(), 0);
  load("b");
  EXPECT_TRUE(base::eventually([&] { return key.expired(); }));
  EXPECT_THAT(caches_on_disk(), IsEmpty());
}

TEST_F(KeyPreparerTest, GivesItsMemoryToAProofThatNeedsItAndBeginsAgainLater) {
  begin_endless_preparation();
  EXPECT_EQ(prover.memory_bytes, options.max_key_memory_bytes - kKeyBytes);
  const std::uint64_t left = options.preparing.memory_bytes - prover.memory_bytes;
  {
    const KeyPreparer::Computation fitting(cache->preparer(), left);
    const std::uint64_t steps = prover.steps;
    EXPECT_TRUE(base::eventually([&] { return prover.steps > steps + 1; }));
  }
  {
    const KeyPreparer::Computation large(cache->preparer(), left + 1);
    finish();
  }
  EXPECT_EQ(counts().prepared, 0U);
  prover.keeps_running = false;
  prove("a", kProofs);
  finish();
  EXPECT_EQ(counts().prepared, 1U);
}

TEST_F(KeyPreparerTest, BeginsEverMoreRarelyIfProofsKeepStoppingIt) {
  prover.keeps_running = true;
  std::uint64_t tries = 0;
  for (const unsigned proofs : {kProofs, kProofs, 2 * kProofs, 4 * kProofs}) {
    prove("a", proofs - 1);
    ASSERT_EQ(counts().preparing, 0U) << proofs;
    prove("a", 1);
    ++tries;
    ASSERT_TRUE(base::eventually([&] { return prover.begun == tries; }));
    const std::uint64_t left = options.preparing.memory_bytes - prover.memory_bytes;
    const KeyPreparer::Computation large(cache->preparer(), left + 1);
    finish();
  }
}

TEST_F(KeyPreparerTest, LeavesAKeyThatFillsTheMemory) {
  restart_with_key_memory(kKeyBytes);
  prove("a", kProofs);
  finish();
  EXPECT_EQ(prover.begun, 0U);
}

TEST_F(KeyPreparerTest, TheCacheCountsTowardsTheMemoryForKeys) {
  load("b");
  prove("a", kProofs - 1);
  EXPECT_EQ(cache->loaded_keys().size(), 2U);
  prove("a", 1);
  finish();
  EXPECT_THAT(cache->loaded_keys(), ElementsAre(digest_of("a")));
}

TEST_F(KeyPreparerTest, TheCacheCountsTowardsTheDiskLimit) {
  constexpr std::size_t kBlockBytes = 4096;
  options.max_disk_bytes = 3 * kBlockBytes;
  restart();
  const std::filesystem::path old = cache_file("b");
  ASSERT_TRUE(base::write_file(old, base::Bytes(2 * kBlockBytes)).ok());
  prove("a", kProofs - 1);
  EXPECT_TRUE(std::filesystem::exists(old));
  prove("a", 1);
  finish();
  EXPECT_THAT(caches_on_disk(), ElementsAre("a:"));
}

TEST_F(KeyPreparerTest, TheMappedCacheOfAnIdleKeyGivesItsDiskSpaceToAnotherKey) {
  options.max_disk_bytes = 8192;  // The disk has two blocks.
  restart_with_key_memory(10 * kKeyBytes);
  prove_slowly(kProofs, {});
  restart();
  EXPECT_GT(load("a").cache_bytes, 0U);
  load("b");
  EXPECT_THAT(caches_on_disk(), IsEmpty());
  EXPECT_THAT(cache->loaded_keys(), ElementsAre(digest_of("b")));
  EXPECT_TRUE(std::filesystem::exists(folder.path() / digest_of("a").substr(7)));
}

TEST_F(KeyPreparerTest, TellsWhichCacheTheProofsUse) {
  restart_with_key_memory(10 * kKeyBytes);
  const auto use = [&](const KeyPreparer::Sources& sources) {
    const KeyPreparer::CacheUse found = cache->preparer().cache_use(digest_of("a"), sources);
    return std::pair(found.has_cache, found.has_references);
  };
  load("a", r1cs);
  EXPECT_EQ(use(r1cs), std::pair(false, false));
  prove_slowly(kProofs, r1cs);
  load("a", with(kOne));
  EXPECT_EQ(use(with(kOne)), std::pair(true, false));
  prove_slowly(kProofs, with(kOne));
  EXPECT_EQ(use(with(kOne)), std::pair(true, true));
  load("a", with(kOne)).is_refuted = true;
  EXPECT_EQ(use(with(kOne)), std::pair(false, false));
}

TEST_F(KeyPreparerTest, AProjectWaitsForOnlyOneOfTheSlowReferencesOfAnother) {
  std::vector<std::string> billed;
  std::atomic<std::size_t> jobs = 0;
  options.max_key_memory_bytes = 5 * kKeyBytes;
  options.preparing.memory_bytes = 100 * kKeyBytes;
  options.on_background_work = [&](const std::string& project, const std::string& circuit, auto) {
    billed.push_back(project + " " + circuit);
    ++jobs;
  };
  restart();
  prover.is_slow = prover.keeps_running = prover.uses_cpu = true;
  const auto prove_for = [&](const char* project, const char* circuit,
                             KeyPreparer::Sources sources) {
    sources.project = project;
    prove("a", kProofs, of(circuit, sources));
  };
  prove_for("slow", "1", with(kOne));
  ASSERT_TRUE(base::eventually([&] { return prover.steps > 0; }));
  prove_for("slow", "2", with(kTwo));
  prove_for("slow", "3", with(kOne, "q"));
  prove_for("other", "4", r1cs);
  prover.keeps_running = false;
  EXPECT_TRUE(base::eventually([&] { return jobs == 4; }));
  cache.reset();
  EXPECT_THAT(billed, ElementsAre("slow 1", "other 4", "slow 2", "slow 3"));
}

TEST_F(KeyPreparerTest, KeepsTheCacheInMemoryIfTheDiskFails) {
  const base::FileFault broken{"fsync fails", "", {.fsync = [](int) { return -1; }}};
  load("a");
  const base::InjectedFault injected(broken);
  prove("a", kProofs);
  finish();
  EXPECT_EQ(counts().prepared, 1U);
  EXPECT_EQ(base::files_in(folder.path()).size(), 1U);
}

}  // namespace
}  // namespace zkp::cluster::worker
