#include <fstream>
#include <map>
#include <thread>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/new_file.h"
#include "base/os/test_files.h"
#include "prover/circom/formats/test_files.h"
#include "prover/circom/witness/inputs/test_module.h"
#include "prover/engine/one_shot/kept_steps.h"
#include "prover/engine/one_shot/one_shot_key.h"

namespace zkp::prover::engine::one_shot_test {
namespace {

namespace fs = std::filesystem;
using base::as_bytes;
using base::Bytes;
using circom::test_file;
using systems::CacheState;

constexpr std::uint64_t kMiB = 1 << 20;

class OneShot : public testing::Test {
 protected:
  std::string found(const std::string& name) const {
    const auto file = cache_->find(name);
    return file ? std::string(base::as_text(file->bytes)) : "nothing";
  }
  std::vector<fs::path> files_with(std::string_view part) const {
    std::vector<fs::path> paths;
    for (const fs::path& path : fs::directory_iterator(kept_)) {
      if (path.filename().string().contains(part)) paths.push_back(path);
    }
    return paths;
  }
  void put(const std::string& name, const Bytes& bytes) const {
    fs::create_directories((folder_.path() / name).parent_path());
    ASSERT_TRUE(base::write_file(folder_.path() / name, bytes).ok());
  }

  // Does what `zkp groth16 prove` does.
  struct Run {
    CacheState state;
    std::shared_ptr<const WireRanges> ranges;
    std::string warning;
  };
  Run prove_once(Timing timing = Timing::uniform, std::shared_ptr<const WireRanges> ranges = {}) {
    OneShotKey one_shot((folder_.path() / "product_final.zkey").string(), timing, 1, cache_);
    const auto key = one_shot.load(zkey_.bytes(), {}).value();
    Job job{.kernels = **math::choose_kernels(), .random = random_, .timing = timing};
    job.ranges = ranges ? ranges : one_shot.find_ranges(*key, job);
    EXPECT_TRUE(prove(*key, read_witness(*key, test_file("product.wtns")).value(), job).ok());
    EXPECT_FALSE(one_shot.beside().why_unused(*key));
    return {key->cache_state(), job.ranges, one_shot.keep_plan(*key).value_or("")};
  }

  const base::TemporaryFolder folder_;
  const fs::path kept_ = folder_.path() / "cache" / "zkp";
  std::optional<UserCache> cache_ = UserCache::open(kept_, 4 * kMiB);
  const base::MappedFile zkey_ = base::mapped_file(test_file("product.zkey"));
  base::SeededRandom random_{1};
};

TEST_F(OneShot, AProgramIsFreedBeforeTheProof) {
  const auto key = load_key(zkey_.bytes()).value();
  const Bytes wasm = test_file("product.wasm");
  const auto inputs = default_curve().read_inputs(R"({"x": 2, "y": 3})", {}).value();
  std::weak_ptr<const WitnessProgram> given;
  const auto get_program = [&]() -> base::Result<std::shared_ptr<const WitnessProgram>> {
    const std::shared_ptr<const WitnessProgram> program = read_program(wasm).value();
    given = program;
    return program;
  };
  std::map<Stage, bool> is_held;
  Job job{.kernels = math::default_kernels(), .random = random_};
  job.on_stage = [&](Stage stage) { is_held[stage] = !given.expired(); };
  const auto await_key = [&] { return base::Result<const systems::LoadedKey*>(key.get()); };
  EXPECT_TRUE(full_prove(await_key, get_program, inputs, job).ok());
  EXPECT_TRUE(is_held.at(Stage::witness));
  EXPECT_FALSE(is_held.at(Stage::proof));
}

TEST_F(OneShot, ACacheReturnsOnlyWholeFiles) {
  EXPECT_EQ(found("a"), "nothing");
  cache_->store("a", {as_bytes("one"), as_bytes("two")});
  EXPECT_EQ(found("a"), "onetwo");
  const fs::path path = files_with("a").at(0);
  const std::string whole = base::read_file(path).value();
  for (std::size_t i = 0; i < whole.size(); ++i) {
    std::string changed = whole;
    changed[i] ^= 1;
    for (const std::string& damaged : {changed, whole.substr(0, i)}) {
      std::ofstream(path) << damaged;
      EXPECT_EQ(found("a"), "nothing");
    }
  }
}

TEST_F(OneShot, AFullCacheDropsWhatWasNotUsedForTheLongestTime) {
  const std::string content(kMiB - 100, 'x');
  int hours = 10;
  for (const char* name : {"file_a", "file_b", "file_c", "file_d"}) {
    cache_->store(name, {as_bytes(content)});
    fs::last_write_time(files_with(name).at(0),
                        fs::file_time_type::clock::now() - std::chrono::hours(--hours));
  }
  EXPECT_EQ(found("file_a"), content);
  cache_->store("file_e", {as_bytes(content)});
  cache_->store("file_f", {as_bytes(content), as_bytes(content), as_bytes(content)});
  EXPECT_EQ(files_with("").size(), 4U);
  for (const char* name : {"file_b", "file_f"}) EXPECT_EQ(found(name), "nothing");
}

TEST_F(OneShot, ACacheRemovesWhatKilledProcessesLeftAndNoOtherFiles) {
  for (const std::string name : {"notes.txt", "zkp-0.0.1-5.unfinished"}) {
    put("cache/zkp/" + name, Bytes(name == "notes.txt" ? 5 * kMiB : 1));
    fs::last_write_time(kept_ / name, fs::file_time_type::clock::now() - std::chrono::hours(2));
  }
  cache_->store("a", {});
  EXPECT_EQ(files_with("notes").size(), 1U);
  EXPECT_THAT(files_with("unfinished"), testing::IsEmpty());
}

TEST_F(OneShot, ManyWritersLeaveOneWholeFile) {
  {
    std::vector<std::jthread> writers;
    for (const char letter : {'a', 'b', 'c', 'd'}) {
      writers.emplace_back([this, letter] {
        for (int i = 0; i < 50; ++i) {
          cache_->store("same", {as_bytes(std::string(100'000, letter))});
          const std::string seen = found("same");
          EXPECT_TRUE(seen == "nothing" || seen == std::string(100'000, seen[0]));
        }
      });
    }
  }
  EXPECT_THAT(files_with("unfinished"), testing::IsEmpty());
}

TEST_F(OneShot, AFolderThatOthersCanWriteIsNoCache) {
  EXPECT_EQ(fs::status(kept_).permissions(), fs::perms::owner_all);
  fs::create_directory_symlink(kept_, folder_.path() / "link");
  EXPECT_FALSE(UserCache::open(folder_.path() / "link", kMiB));
  fs::permissions(kept_, fs::perms::group_write, fs::perm_options::add);
  EXPECT_FALSE(UserCache::open(kept_, kMiB));
}

TEST_F(OneShot, TheNextProcessHasTheStepsOfExactlyTheSameProgram) {
  const Bytes wasm = circom::witness::test_file("weigh.wasm");
  const auto without_memory = [&] {
    return read_program(wasm, {.max_unrolling_bytes = 1}).value();
  };
  EXPECT_FALSE(make_uniform_once(*without_memory(), wasm, cache_, {}).ok());
  ASSERT_TRUE(make_uniform_once(*read_program(wasm).value(), wasm, cache_, {}).ok());

  const auto program = without_memory();
  ASSERT_TRUE(make_uniform_once(*program, wasm, cache_, {}).ok());
  std::vector<std::string> lines;
  const auto inputs = program->curve().read_inputs(R"({"a": [1, 2, 3, 4, 5, 6], "b": 7})", {});
  const Job job{.kernels = **math::choose_kernels(),
                .random = random_,
                .log = [&](std::string_view line) { lines.emplace_back(line); }};
  EXPECT_THAT(
      program->curve().write_witness(calculate_witness(*program, *inputs, job).value()).reveal(),
      testing::ElementsAreArray(circom::witness::test_file("weigh.wtns")));
  EXPECT_THAT(lines, testing::ElementsAre("b is 7"));

  Bytes with_same_digest = wasm;
  with_same_digest.back() ^= 1;
  EXPECT_FALSE(make_uniform_once(*without_memory(), with_same_digest, cache_, {}).ok());
}

TEST_F(OneShot, TheNextProcessKnowsThatUnrollingFailsWithinItsLimit) {
  const Bytes wasm = circom::witness::test_file("weigh.wasm");
  const auto with_memory = [&](std::uint64_t size_bytes) {
    return read_program(wasm, {.max_unrolling_bytes = size_bytes}).value();
  };
  const base::Status failed = make_uniform_once(*with_memory(200), wasm, cache_, {});
  ASSERT_FALSE(failed.ok());
  // Another attempt would store the failure with its smaller limit.
  const std::string stored = base::read_file(files_with(".steps").at(0)).value();
  EXPECT_EQ(make_uniform_once(*with_memory(100), wasm, cache_, {}).error().message,
            failed.error().message);
  EXPECT_EQ(base::read_file(files_with(".steps").at(0)).value(), stored);
  EXPECT_TRUE(make_uniform_once(*with_memory(kMiB), wasm, cache_, {}).ok());
}

TEST_F(OneShot, TheNextProcessHasTheStepsOfAGraph) {
  const WitnessProgram::Options without_memory{.limits = {.memory_bytes = 1}};
  const Job job{.kernels = **math::choose_kernels(), .random = random_};
  const auto outcome = [&](const WitnessProgram& graph, std::string_view json) {
    const auto witness = calculate_witness(graph, *graph.curve().read_inputs(json, {}), job);
    if (!witness.ok()) return witness.error().message;
    return std::string(base::as_text(graph.curve().write_witness(*witness).reveal()));
  };
  for (const char* name : {"graphs/product.wcd", "graphs/product-002.wcd"}) {
    const Bytes file = test_file(name);
    EXPECT_FALSE(read_program_once(file, without_memory, cache_).ok());
    const auto compiled = read_program_once(file, {}, cache_).value();
    const auto kept = read_program_once(file, without_memory, cache_).value();
    EXPECT_EQ(outcome(*kept, R"({"x": 5, "y": 7})"), circom::test_text("product.wtns"));
    EXPECT_EQ(outcome(*kept, "{}"), outcome(*compiled, "{}"));
    EXPECT_EQ(*kept->ranges(), *compiled->ranges());
  }
}

TEST_F(OneShot, TheNextProcessHasThePlanOfAUniformProof) {
  EXPECT_EQ(prove_once(Timing::fastest).state, CacheState::none);
  EXPECT_THAT(files_with(""), testing::IsEmpty());
  EXPECT_EQ(prove_once().state, CacheState::none);
  EXPECT_EQ(prove_once().state, CacheState::in_use);
  cache_.reset();
  EXPECT_EQ(prove_once().state, CacheState::none);
}

TEST_F(OneShot, RangesComeOnceFromTheFilesOfTheSameCircuit) {
  put("a.wasm", circom::witness::test_file("weigh.wasm"));
  put("product_final.r1cs", test_file("product.wtns"));
  EXPECT_FALSE(prove_once().ranges);
  for (const std::string name : {"product.r1cs", "product.wasm", "product_js/product.wasm"}) {
    put(name, test_file(fs::path(name).filename()));
    EXPECT_TRUE(prove_once().ranges) << name;
    const Run next = prove_once();
    EXPECT_TRUE(next.state == CacheState::in_use && !next.ranges) << name;
    fs::remove(folder_.path() / name);
    EXPECT_FALSE(prove_once().ranges) << name;
  }
}

TEST_F(OneShot, RangesThatAWitnessBreaksAreNotTriedAgain) {
  put("product.wasm", test_file("product.wasm"));
  const auto wires = load_key(zkey_.bytes()).value()->wire_count();
  EXPECT_THAT(
      prove_once(Timing::uniform, std::make_shared<WireRanges>(wires, ValueRange{0, 1})).warning,
      testing::HasSubstr("product.wasm is of another version"));
  for (const CacheState state : {CacheState::none, CacheState::in_use}) {
    const Run next = prove_once();
    EXPECT_EQ(next.state, state);
    EXPECT_TRUE(!next.ranges && next.warning.empty());
  }
  fs::last_write_time(folder_.path() / "product.wasm",
                      fs::file_time_type::clock::now() + std::chrono::hours(1));
  EXPECT_TRUE(prove_once().ranges);
}

}  // namespace
}  // namespace zkp::prover::engine::one_shot_test
