// Tests the functions of zkp.h for the timing. No test measures a time: a key keeps the plan of its first uniform proof in its memory.
#include <vector>

#include <gmock/gmock.h>

#include "bindings/c/test_calls.h"
#include "prover/engine/prepared.h"

namespace zkp::bindings::calls::timing_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using Lines = std::vector<std::string>;

class TimingOfCalls : public testing::Test {
 protected:
  // Returns a job that records its lines. It has no timing if `timing` is null.
  Loaded<zkp_job> job_with(const char* timing) {
    const auto keep = [](void* lines, const char* line, std::size_t size) {
      static_cast<Lines*>(lines)->emplace_back(line, size);
    };
    auto job = new_job();
    zkp_job_set_log(job, keep, &logged);
    zkp_job_set_warning(job, keep, &warnings);
    if (timing != nullptr) {
      EXPECT_EQ(finish(zkp_job_set_timing(job, timing)), ZKP_OK);
    }
    return job;
  }
  // REQUIRES: The key has made no uniform proof yet.
  bool proves_uniformly(const zkp_key* key, const zkp_job* job = nullptr) const {
    const std::uint64_t before = zkp_key_memory_bytes(key);
    EXPECT_TRUE(proves_product(prove(key, wtns, job)));
    return zkp_key_memory_bytes(key) > before;
  }
  static Outcome prepare(zkp_key* key, const zkp_job* job) {
    return finish(zkp_key_prepare(key, nullptr, 0, nullptr, job));
  }
  // Prepares the key, and returns the timing of its cache.
  static std::string timing_of_new_cache(zkp_key* key, const zkp_job* job) {
    EXPECT_EQ(prepare(key, job), ZKP_OK);
    const std::string cache = export_cache(key).bytes;
    return std::string(name_of(prover::engine::Cache::read({base::as_bytes(cache), {}})->timing()));
  }

  const std::string zkey = read(kProduct + "product.zkey"), wtns = read(kProduct + "product.wtns");
  const std::string with_loop = base::source_path("src/bindings/c/testdata/skip.wasm");
  Lines logged, warnings;
};

TEST_F(TimingOfCalls, RefusesUnknownNamesAndNull) {
  for (const char* name : {"Uniform", "standard", "", static_cast<const char*>(nullptr)}) {
    EXPECT_EQ(finish(zkp_job_set_timing(new_job(), name)), ZKP_INVALID_ARGUMENT);
  }
  EXPECT_EQ(finish(zkp_job_set_timing(nullptr, "uniform")), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(finish(zkp_program_make_uniform(nullptr, nullptr)), ZKP_INVALID_ARGUMENT);
  EXPECT_STREQ(zkp_key_timing(nullptr), "");
  zkp_key_make_uniform(nullptr);
}

TEST_F(TimingOfCalls, AProofIsUniformUnlessItsJobOrItsKeyAsksForFastest) {
  EXPECT_TRUE(proves_uniformly(key_from(zkey)));
  EXPECT_TRUE(proves_uniformly(key_from(zkey), job_with("default")));
  EXPECT_FALSE(proves_uniformly(key_from(zkey), job_with("fastest")));
  EXPECT_STREQ(zkp_key_timing(key_from(zkey)), "uniform");

  const auto key = key_from(zkey, job_with("fastest")), told = key_from(zkey, job_with("fastest"));
  EXPECT_STREQ(zkp_key_timing(key), "fastest");
  EXPECT_FALSE(proves_uniformly(key));
  EXPECT_TRUE(proves_uniformly(key, job_with("uniform")));
  zkp_key_make_uniform(told);
  EXPECT_TRUE(proves_uniformly(told));
}

TEST_F(TimingOfCalls, ACacheDoesNotWeakenAKey) {
  const auto prepared = key_from(zkey);
  ASSERT_EQ(prepare(prepared, job_with("fastest")), ZKP_OK);
  EXPECT_FALSE(proves_uniformly(prepared));
  const auto key =
      open_key(KeyWithCache(zkey, export_cache(prepared).bytes).key.path(), job_with(nullptr));
  EXPECT_THAT(warnings.back(), HasSubstr(".prepared is not used"));
  EXPECT_STREQ(zkp_key_timing(key), "uniform");
  EXPECT_TRUE(proves_uniformly(key));
}

TEST_F(TimingOfCalls, AProgramLogsAndWarnsOnceOfItsLoop) {
  const auto program = open_program(with_loop);
  EXPECT_EQ(calculate(program, kProductInputs, job_with("fastest")).bytes, wtns);
  EXPECT_EQ(warnings, Lines());
  EXPECT_EQ(calculate(program, kProductInputs, job_with(nullptr)).bytes, wtns);
  EXPECT_EQ(full_prove(key_from(zkey), program, kProductInputs, job_with(nullptr)), ZKP_OK);
  EXPECT_EQ(logged, Lines(3, "y is 7"));
  EXPECT_THAT(warnings, ElementsAre(testing::EndsWith(
                            "can reveal its inputs, because how often a loop runs depends on an "
                            "input in the function skip_zero, called in the template Skip")));
  EXPECT_EQ(finish(zkp_program_make_uniform(program, nullptr)), ZKP_VARIABLE_TIME);
  EXPECT_EQ(finish(zkp_program_make_uniform(open_program(kProduct + "product.wasm"), nullptr)),
            ZKP_OK);
}

TEST_F(TimingOfCalls, APreparationIsUniformUnlessItAsksForFastestAndIsWarned) {
  EXPECT_EQ(timing_of_new_cache(key_from(zkey), job_with(nullptr)), "uniform");
  EXPECT_EQ(timing_of_new_cache(key_from(zkey), job_with("default")), "uniform");
  EXPECT_EQ(timing_of_new_cache(key_from(zkey, job_with("fastest")), nullptr), "fastest");
  EXPECT_EQ(timing_of_new_cache(key_from(zkey), job_with("fastest")), "fastest");
  EXPECT_THAT(warnings, ElementsAre(statement::kFastestTimingNotice));
}

TEST_F(TimingOfCalls, APreparationWarnsIfTheRangesOfTheConstraintsDoNotFit) {
  const std::string r1cs = read(kProduct + "product.r1cs");
  const auto job = job_with("uniform");
  for (const std::size_t memory_bytes : {3 * r1cs.size(), r1cs.size()}) {
    zkp_job_set_preparation_memory(job, memory_bytes);
    EXPECT_EQ(finish(zkp_key_prepare(key_from(zkey), r1cs.data(), r1cs.size(), nullptr, job)),
              ZKP_OK);
  }
  EXPECT_THAT(warnings, ElementsAre(HasSubstr("memory to 1 MiB")));
}

TEST_F(TimingOfCalls, ReferencesAskForFastestUnlessUniformWasNamed) {
  const zkp_reference reference{wtns.data(), wtns.size()};
  const auto prepare_with_it = [&](zkp_key* key) {
    return finish(
        zkp_key_prepare_with_references(key, nullptr, 0, nullptr, &reference, 1, nullptr, nullptr));
  };
  EXPECT_EQ(prepare_with_it(key_from(zkey, job_with("uniform"))), ZKP_INVALID_ARGUMENT);
  const auto key = key_from(zkey);
  EXPECT_EQ(prepare_with_it(key), ZKP_OK);
  EXPECT_STREQ(zkp_key_timing(key), "fastest");
}

// The library reads the variable once, so each case needs a new process.
TEST_F(TimingOfCalls, TheVariableAppliesWhereNoTimingIsChosen) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  const auto exit_with = [](const char* timing, const auto& check) {
    base::set_variable("ZKP_TIMING", timing);
    std::_Exit(check() ? 0 : 1);
  };
  const auto is_fastest = [this] {
    const auto key = key_from(zkey);
    return !proves_uniformly(key) && proves_uniformly(key, job_with("uniform"));
  };
  const auto is_default = [this] { return proves_uniformly(key_from(zkey)); };
  const auto is_refused = [this] { return key_from(zkey) == ZKP_INVALID_ARGUMENT; };
  EXPECT_EXIT(exit_with("fastest", is_fastest), testing::ExitedWithCode(0), "");
  EXPECT_EXIT(exit_with("default", is_default), testing::ExitedWithCode(0), "");
  EXPECT_EXIT(exit_with("unifrom", is_refused), testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace zkp::bindings::calls::timing_test
