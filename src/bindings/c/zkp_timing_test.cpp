// Tests the functions of zkp.h for the timing. No test measures a time: a uniform witness logs
// nothing, and a key keeps the plan of its first uniform proof in its memory.
#include <vector>

#include <gmock/gmock.h>

#include "bindings/c/test_calls.h"
#include "statement/timing.h"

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
  // Prepares the key, and returns the timing that its cache gives to another key.
  std::string timing_of_new_cache(zkp_key* key, const zkp_job* job) const {
    EXPECT_EQ(prepare(key, job), ZKP_OK);
    return zkp_key_timing(open_key(KeyWithCache(zkey, export_cache(key).bytes).key.path()));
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

TEST_F(TimingOfCalls, AJobMakesOnlyItsOwnProofUniform) {
  const auto key = key_from(zkey);
  EXPECT_FALSE(proves_uniformly(key));
  EXPECT_TRUE(proves_uniformly(key, job_with("uniform")));
  EXPECT_STREQ(zkp_key_timing(key), "default");
}

TEST_F(TimingOfCalls, AKeyStaysUniformWhateverItsJobsAndCachesSay) {
  const std::string fastest = cache_of(zkey);
  const KeyWithCache files(zkey, fastest);
  EXPECT_TRUE(proves_uniformly(open_key(files.key.path(), job_with("uniform"))));
  EXPECT_TRUE(proves_uniformly(key_from(zkey, job_with("uniform")), job_with("fastest")));

  const auto told = key_from(zkey), prepared = key_from(zkey);
  zkp_key_make_uniform(told);
  ASSERT_EQ(prepare(prepared, job_with("uniform")), ZKP_OK);
  for (zkp_key* key : {told.handle.get(), prepared.handle.get()}) {
    ASSERT_EQ(finish(zkp_key_use_cache(key, fastest.data(), fastest.size(), nullptr)), ZKP_OK);
    EXPECT_STREQ(zkp_key_timing(key), "uniform");
    EXPECT_TRUE(proves_uniformly(key));
  }
}

TEST_F(TimingOfCalls, AProgramStaysUniformAndWarnsOnce) {
  const auto program = open_program(with_loop, job_with("uniform"));
  EXPECT_THAT(warnings, ElementsAre(HasSubstr("can reveal its inputs")));
  EXPECT_EQ(calculate(program, kProductInputs, job_with(nullptr)).bytes, wtns);
  EXPECT_EQ(logged, Lines());
  EXPECT_EQ(warnings.size(), 1U);
  EXPECT_EQ(finish(zkp_program_make_uniform(program, nullptr)), ZKP_VARIABLE_TIME);
  EXPECT_EQ(finish(zkp_program_make_uniform(open_program(kProduct + "product.wasm"), nullptr)),
            ZKP_OK);
}

TEST_F(TimingOfCalls, AUniformKeyMakesTheWitnessUniform) {
  const auto key = key_from(zkey, job_with("uniform"));
  const auto program = open_program(with_loop);
  EXPECT_EQ(full_prove(key, program, kProductInputs, job_with(nullptr)), ZKP_OK);
  EXPECT_EQ(logged, Lines());
  EXPECT_THAT(warnings, ElementsAre(HasSubstr("can reveal its inputs")));
  EXPECT_EQ(calculate(program, kProductInputs, job_with(nullptr)), ZKP_OK);
  EXPECT_EQ(logged, Lines{"y is 7"});
}

TEST_F(TimingOfCalls, APreparationIsFastestAndSaysSoUnlessAnotherTimingIsChosen) {
  EXPECT_EQ(timing_of_new_cache(key_from(zkey), job_with("default")), "default");
  EXPECT_EQ(timing_of_new_cache(key_from(zkey), job_with("uniform")), "uniform");
  EXPECT_EQ(timing_of_new_cache(key_from(zkey, job_with("uniform")), nullptr), "uniform");
  EXPECT_EQ(timing_of_new_cache(key_from(zkey), job_with(nullptr)), "fastest");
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

TEST_F(TimingOfCalls, AUniformKeyTakesNoReferences) {
  const zkp_reference reference{wtns.data(), wtns.size()};
  EXPECT_EQ(finish(zkp_key_prepare_with_references(key_from(zkey, job_with("uniform")), nullptr, 0,
                                                   nullptr, &reference, 1, nullptr, nullptr)),
            ZKP_INVALID_ARGUMENT);
}

// The library reads the variable once, so each case needs a new process.
TEST_F(TimingOfCalls, TheVariableAppliesWhereNoTimingIsChosen) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  const auto exit_with = [](const char* timing, const auto& check) {
    base::set_variable("ZKP_TIMING", timing);
    std::_Exit(check() ? 0 : 1);
  };
  const auto is_uniform = [this] {
    const auto key = key_from(zkey, job_with("default"));
    return !proves_uniformly(key, job_with("default")) && proves_uniformly(key);
  };
  const auto is_default = [this] {
    return timing_of_new_cache(key_from(zkey), nullptr) == "default";
  };
  const auto is_refused = [this] { return key_from(zkey) == ZKP_INVALID_ARGUMENT; };
  EXPECT_EXIT(exit_with("uniform", is_uniform), testing::ExitedWithCode(0), "");
  EXPECT_EXIT(exit_with("default", is_default), testing::ExitedWithCode(0), "");
  EXPECT_EXIT(exit_with("unifrom", is_refused), testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace zkp::bindings::calls::timing_test
