#include "cluster/worker/program_unroller.h"

#include <atomic>
#include <thread>

#include <gmock/gmock.h>

#include "base/crypto/sha256.h"
#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "base/test_timeout.h"
#include "cluster/worker/circuit_cache.h"
#include "cluster/worker/test_cpu_time.h"
#include "prover/math/kernels/kernels.h"

// Tests the unrolling, and how programs, keys and proofs share a worker's memory.
namespace zkp::cluster::worker::unroller_test {
namespace {

using proofs::FileKind;
using proofs::ProgramMode;

constexpr std::uint64_t kFileBytes = 1000, kMemoryBytes = 32 * kFileBytes;

// A fake prover whose files all have the same size in memory.
class SizeProver final : public proofs::Prover {
 public:
  struct File final : proofs::LoadedFile {
    explicit File(std::atomic<int>& counter) : alive(counter) { ++alive; }
    ~File() override { --alive; }
    [[nodiscard]] std::uint64_t memory_bytes() const override { return kFileBytes; }
    [[nodiscard]] ProgramMode program_mode() const override { return mode; }
    [[nodiscard]] std::uint64_t running_bytes() const override { return running; }
    std::atomic<int>& alive;
    mutable std::atomic<ProgramMode> mode = ProgramMode::interpreted;
    mutable std::atomic<std::uint64_t> running = 0;
  };
  static const File& of(const proofs::LoadedFile& file) { return dynamic_cast<const File&>(file); }

  [[nodiscard]] prover::Job new_job() const override {
    static base::SystemRandom random;
    return {prover::math::portable_kernels(), random};
  }
  [[nodiscard]] statement::ProofSystems proof_systems() const override { return {}; }
  base::Result<proofs::LoadedFileRef> load(FileKind, base::MappedFile) const override {
    return proofs::LoadedFileRef(std::make_shared<File>(alive));
  }
  base::Result<statement::JsonProof> prove(const proofs::ProofTask&, const proofs::GetFile&,
                                           const prover::Job&) const override {
    return base::Error{base::ErrorCode::internal, "makes no proofs"};
  }
  base::Result<proofs::NewKey> make_key(const statement::Shape&,
                                        const prover::Job&) const override {
    return base::Error{base::ErrorCode::internal, "makes no keys"};
  }
  base::Status unroll(const proofs::LoadedFile& program, std::uint64_t memory_bytes,
                      const std::stop_token& stop) const override {
    if (of(program).mode != ProgramMode::interpreted) return {};
    ++tries;
    while (keeps_running && !stop.stop_requested()) std::this_thread::yield();
    if (stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "cancelled"};
    if (memory_bytes < needed_bytes) return base::Error{base::ErrorCode::too_large, "too large"};
    of(program).mode = ProgramMode::unrolled;
    return {};
  }
  base::Status make_uniform(const proofs::LoadedFile& program,
                            const std::stop_token& stop) const override {
    if (of(program).mode == ProgramMode::interpreted) {
      most_large_tries = std::max<int>(most_large_tries, ++large_tries);
      while (keeps_large_running) std::this_thread::yield();
      --large_tries;
      if (is_too_slow) return base::Error{base::ErrorCode::deadline_exceeded, "too slow"};
    }
    const base::Status made = unroll(program, kMemoryBytes / 2, stop);
    if (made.ok() || made.error().code != base::ErrorCode::too_large) return made;
    return base::Error{base::ErrorCode::failed_precondition, "its time varies"};
  }
  [[nodiscard]] base::Bytes export_unrolled(const proofs::LoadedFile&) const override {
    spend_cpu_time(std::chrono::milliseconds(2));
    return {'s'};
  }
  base::Status use_unrolled(const proofs::LoadedFile& program, base::ByteView file) const override {
    if (base::as_text(file) != "s") return base::Error{base::ErrorCode::data_loss, "damaged"};
    of(program).mode = ProgramMode::unrolled;
    return {};
  }

  std::atomic<bool> keeps_running = false, keeps_large_running = false, is_too_slow = false;
  std::atomic<std::uint64_t> needed_bytes = 0;
  mutable std::atomic<int> alive = 0, tries = 0, large_tries = 0, most_large_tries = 0;
};

class ProgramUnrollerTest : public testing::Test {
 protected:
  void SetUp() override { restart(); }
  void restart() {
    cache.reset();
    const auto fetch = [this](const std::string& digest, std::uint64_t, const Sink& sink,
                              const std::stop_token&) {
      return sink(base::as_bytes(contents.at(digest)));
    };
    const auto bill = [this](const std::string& project, const std::string& circuit, auto) {
      if (project == "shop" && circuit == "shop:vote@1") ++bills;
    };
    cache = CircuitCache::open({.folder = folder.path() / "artifacts",
                                .max_disk_bytes = 1 << 20,
                                .max_key_memory_bytes = 8 * kFileBytes,
                                .preparing = {.memory_bytes = kMemoryBytes},
                                .programs_folder = folder.path() / "programs",
                                .on_background_work = bill},
                               prover, fetch)
                .value();
  }
  std::string digest_of(int number) {
    const std::string content = std::to_string(number);
    std::string digest = base::digest_name(base::sha256(base::as_bytes(content)));
    contents[digest] = content;
    return digest;
  }
  KeyPreparer::Sources sources() {
    return {.program_digest = digest_of(0), .circuit = "shop:vote@1", .project = "shop"};
  }
  proofs::LoadedFileRef get(FileKind kind, int number) {
    return cache->get(kind, digest_of(number), {}, {.program_digest = digest_of(0)}).value();
  }
  const SizeProver::File& program() { return SizeProver::of(*get(FileKind::program, 0)); }
  // Counts proofs with the program until the condition holds.
  bool prove_until(const std::function<bool()>& condition) {
    return base::eventually([&] {
      program();
      cache->count_proof(digest_of(100), sources());
      return condition();
    });
  }
  void fill_memory() {
    for (int number = 1; number <= 20; ++number) {
      get(FileKind::key, 100 + number);
      get(FileKind::program, number);
    }
  }
  std::filesystem::path saved_file() {
    return folder.path() / "programs" / (digest_of(0).substr(7) + ".steps");
  }
  bool is_saved() { return std::filesystem::exists(saved_file()); }

  base::TemporaryFolder folder;
  std::map<std::string, std::string> contents;
  std::atomic<int> bills = 0;
  SizeProver prover;
  std::unique_ptr<CircuitCache> cache;
};

TEST_F(ProgramUnrollerTest, KeepsAProgramOnDiskFromItsFirstProofToItsRefutation) {
  EXPECT_EQ(program().mode, ProgramMode::unrolled);
  EXPECT_FALSE(is_saved());
  ASSERT_TRUE(prove_until([&] { return is_saved() && bills > 0; }));
  restart();
  EXPECT_EQ(program().mode, ProgramMode::unrolled);
  program().mode = ProgramMode::refuted;
  EXPECT_TRUE(prove_until([&] { return !is_saved(); }));
  EXPECT_EQ(prover.tries, 1);
}

TEST_F(ProgramUnrollerTest, RemovesADamagedFile) {
  std::filesystem::create_directory(saved_file().parent_path());
  ASSERT_TRUE(base::write_file(saved_file(), base::as_bytes("x")).ok());
  EXPECT_EQ(program().mode, ProgramMode::unrolled);
  EXPECT_EQ(prover.tries, 1);
  EXPECT_FALSE(is_saved());
}

TEST_F(ProgramUnrollerTest, IdleFilesGiveWayOnlyToALargeProgram) {
  fill_memory();
  program();
  EXPECT_EQ(prover.alive, 16);
  prover.tries = 0;
  prover.needed_bytes = kMemoryBytes / 2;
  EXPECT_EQ(SizeProver::of(*get(FileKind::program, 21)).mode, ProgramMode::unrolled);
  EXPECT_EQ(prover.tries, 3);
  EXPECT_LT(prover.alive, 16);
}

TEST_F(ProgramUnrollerTest, AProgramThatIsTooLargeIsTriedForOneProofOnly) {
  prover.needed_bytes = kMemoryBytes;
  EXPECT_EQ(program().mode, ProgramMode::interpreted);
  EXPECT_EQ(program().mode, ProgramMode::interpreted);
  EXPECT_EQ(prover.tries, 3);
}

TEST_F(ProgramUnrollerTest, AnUnrollingThatTakesTooLongFailsItsTaskAndIsTriedAgain) {
  prover.needed_bytes = kMemoryBytes / 2;
  prover.is_too_slow = true;
  const auto failed = cache->get(FileKind::program, digest_of(0), {}, sources());
  ASSERT_FALSE(failed.ok());
  EXPECT_EQ(failed.error().code, base::ErrorCode::deadline_exceeded);
  prover.is_too_slow = false;
  EXPECT_EQ(program().mode, ProgramMode::unrolled);
}

TEST_F(ProgramUnrollerTest, OnlyOneProgramAtATimeGetsHalfOfTheMemory) {
  const std::string first = digest_of(0), second = digest_of(1);
  const KeyPreparer::Sources of_task = sources();
  const auto load = [&](const std::string& digest) {
    EXPECT_TRUE(cache->get(FileKind::program, digest, {}, of_task).ok());
  };
  prover.needed_bytes = kMemoryBytes / 2;
  prover.keeps_large_running = true;
  std::jthread running(load, first);
  EXPECT_TRUE(base::eventually([&] { return prover.large_tries == 1; }));
  std::jthread waiting(load, second);
  EXPECT_TRUE(base::eventually([&] { return prover.tries == 4; }));  // Both small tries have run.
  EXPECT_EQ(prover.large_tries, 1);
  prover.keeps_large_running = false;
  running.join();
  waiting.join();
  EXPECT_EQ(prover.most_large_tries, 1);
}

TEST_F(ProgramUnrollerTest, SlotsWaitForOneUnrollingAndTakeOverIfItsTaskIsCancelled) {
  const std::string digest = digest_of(0);
  const KeyPreparer::Sources of_task = sources();
  const auto load = [&](const std::stop_token& stop, bool is_ok) {
    EXPECT_EQ(cache->get(FileKind::program, digest, stop, of_task).ok(), is_ok);
  };
  prover.keeps_running = true;
  std::jthread cancelled(load, false);
  ASSERT_TRUE(base::eventually([&] { return prover.tries == 1; }));
  std::jthread second(load, true), third(load, true);
  cancelled.request_stop();
  cancelled.join();
  prover.keeps_running = false;
  second.join();
  third.join();
  EXPECT_EQ(prover.tries, 2);
}

TEST_F(ProgramUnrollerTest, IdleFilesGiveWayToAProof) {
  fill_memory();
  EXPECT_EQ(prover.alive, 16);  // The keys have their setting, and the programs a quarter.
  // The process keeps an eighth, and the proof's key is a part of its prediction.
  const KeyPreparer::Computation proof(cache->preparer(), 25 * kFileBytes);
  const auto key = get(FileKind::key, 115);
  EXPECT_EQ(prover.alive, 1 + 3);
  EXPECT_EQ(cache->key_loads(), 20U);
}

TEST_F(ProgramUnrollerTest, IdleFilesGiveWayToARunningProgram) {
  fill_memory();
  program().running = 25 * kFileBytes;
  const auto running = get(FileKind::program, 0);
  EXPECT_EQ(prover.alive, 1 + 2);
}

TEST_F(ProgramUnrollerTest, AProofThatFillsTheMemoryKeepsItsOwnFiles) {
  for (int task = 0; task < 3; ++task) {
    const KeyPreparer::Computation proof(cache->preparer(), kMemoryBytes);
    const auto key = get(FileKind::key, 100);
    program();
  }
  EXPECT_EQ(cache->key_loads(), 1U);
  EXPECT_EQ(cache->program_loads(), 1U);
}

}  // namespace
}  // namespace zkp::cluster::worker::unroller_test
