// Tests the functions of zkp.h for prepared keys.
#include <algorithm>
#include <atomic>
#include <functional>
#include <thread>
#include <vector>

#include <gmock/gmock.h>

#include "bindings/c/test_calls.h"
#include "prover/circom/formats/generic/digest.h"

namespace zkp::bindings::calls {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

// This value of x has the letters of kMadeUpBytes as its bytes.
constexpr const char* kMadeUp = R"({"x": "0x7820666f2065756c61762070752d6564616d2061", "y": "2"})";
constexpr std::string_view kMadeUpBytes = "a made-up value of x";

class Prepared : public testing::Test {
 protected:
  Outcome prepare(const zkp_job* with_job = nullptr) const {
    return finish(zkp_key_prepare(key, r1cs.data(), r1cs.size(), program, with_job));
  }
  Outcome prepare_with(const std::vector<std::string>& files, const zkp_program* with_program,
                       const zkp_job* with_job = nullptr) {
    std::vector<zkp_reference> references;
    for (const std::string& file : files) references.push_back({file.data(), file.size()});
    return finish(zkp_key_prepare_with_references(key, r1cs.data(), r1cs.size(), with_program,
                                                  references.data(), references.size(), with_job,
                                                  &saving));
  }
  static Outcome check(const zkp_key* handle) { return finish(zkp_key_check_cache(handle)); }
  static Outcome use(zkp_key* handle, std::string_view cache, const zkp_job* with_job = nullptr) {
    return finish(zkp_key_use_cache(handle, cache.data(), cache.size(), with_job));
  }
  testing::AssertionResult proves(const zkp_key* handle) const {
    return proves_product(prove(handle, wtns));
  }

  // Returns a job whose callback records the fractions, and then calls on_progress.
  const zkp_job* watched_job() {
    const auto progress = [](void* self, zkp_stage stage, double fraction) {
      EXPECT_EQ(stage, ZKP_STAGE_PREPARATION);
      static_cast<Prepared*>(self)->fractions.push_back(fraction);
      static_cast<Prepared*>(self)->on_progress();
    };
    zkp_job_set_progress(job, progress, this);
    return job;
  }

  const std::string zkey = read(kProduct + "product.zkey");
  const std::string r1cs = read(kProduct + "product.r1cs");
  const std::string wtns = read(kProduct + "product.wtns");
  const Loaded<zkp_key> key = key_from(zkey);
  const Loaded<zkp_program> program = open_program(kProduct + "product.wasm");
  const Loaded<zkp_job> job = new_job();
  double saving = -1;
  std::vector<double> fractions;
  std::function<void()> on_progress = [] {};
};

TEST_F(Prepared, AKeyHasNoCacheUntilItIsAskedFor) {
  for (unsigned i = 0; i <= zkp_proofs_before_preparing(); ++i) ASSERT_TRUE(proves(key));
  EXPECT_EQ(check(key), ZKP_NOT_FOUND);
  EXPECT_EQ(export_cache(key), ZKP_NOT_FOUND);
  EXPECT_EQ(finish(zkp_key_save_cache(key, TemporaryFile("").path())), ZKP_NOT_FOUND);
  EXPECT_EQ(check(open_key(kProduct + "product.zkey")), ZKP_NOT_FOUND);
}

TEST_F(Prepared, ProvesWithAndWithoutConstraintsAndProgram) {
  const std::uint64_t plain_bytes = zkp_key_memory_bytes(key);
  for (const std::string& constraints : {std::string(), r1cs, piped_through("gzip", r1cs)}) {
    for (const zkp_program* handle : {program.handle.get(), static_cast<zkp_program*>(nullptr)}) {
      const char* const data = constraints.empty() ? nullptr : constraints.data();
      ASSERT_EQ(finish(zkp_key_prepare(key, data, constraints.size(), handle, nullptr)), ZKP_OK);
      EXPECT_TRUE(proves_product(full_prove(key, program, kProductInputs)));
      EXPECT_EQ(check(key), ZKP_OK);
      EXPECT_GE(zkp_key_memory_bytes(key), plain_bytes + export_cache(key).bytes.size());
    }
  }
}

TEST_F(Prepared, TheCacheCanBeCopiedToOtherKeysAsBytesOrAsAFile) {
  ASSERT_EQ(prepare(), ZKP_OK);
  const std::string cache = export_cache(key).bytes;
  const TemporaryFile file("an earlier cache");
  ASSERT_EQ(finish(zkp_key_save_cache(key, file.path())), ZKP_OK);
  EXPECT_EQ(read(file.path()), cache);

  const auto from_bytes = key_from(zkey), from_file = key_from(zkey);
  std::string unaligned = "x" + cache;
  EXPECT_EQ(use(from_bytes, std::string_view(unaligned).substr(1)), ZKP_OK);
  EXPECT_EQ(finish(zkp_key_use_cache_file(from_file, file.path(), nullptr)), ZKP_OK);
  std::ranges::fill(unaligned, 'x');
  file.write("");
  for (const zkp_key* other : {from_bytes.handle.get(), from_file.handle.get()}) {
    EXPECT_TRUE(proves(other));
    EXPECT_EQ(export_cache(other).bytes, cache);
  }
}

TEST_F(Prepared, AProgramGetsItsStepsFromTheCacheBesideTheKey) {
  ASSERT_EQ(prepare(), ZKP_OK);
  const KeyWithCache files(zkey, export_cache(key).bytes);
  const auto opened = open_key(files.key.path());
  EXPECT_EQ(check(opened), ZKP_OK);

  const auto fresh = open_program(kProduct + "product.wasm");
  const std::uint64_t interpreted_bytes = zkp_program_memory_bytes(fresh);
  EXPECT_TRUE(proves_product(full_prove(opened, fresh, kProductInputs)));
  EXPECT_GT(zkp_program_memory_bytes(fresh), interpreted_bytes);
}

TEST_F(Prepared, AWrongCacheIsRefusedAndChangesNothing) {
  ASSERT_EQ(prepare(), ZKP_OK);
  const std::string cache = export_cache(key).bytes;
  for (const auto& [name, wrong] : wrong_caches()) {
    SCOPED_TRACE(name);
    const TemporaryFile file(wrong);
    const Outcome from_file = finish(zkp_key_use_cache_file(key, file.path(), nullptr));
    EXPECT_EQ(from_file, ZKP_INVALID_ARGUMENT);
    EXPECT_THAT(from_file.message, HasSubstr(file.path()));
    EXPECT_EQ(use(key, wrong), ZKP_INVALID_ARGUMENT);
    EXPECT_TRUE(proves(key));
    EXPECT_EQ(export_cache(key).bytes, cache);
  }
  EXPECT_EQ(finish(zkp_key_use_cache_file(key, "/missing/cache", nullptr)), ZKP_NOT_FOUND);
}

TEST_F(Prepared, AWrongCacheBesideTheKeyIsIgnoredAndTheKeySaysWhy) {
  for (const auto& [name, wrong] : wrong_caches()) {
    SCOPED_TRACE(name);
    const KeyWithCache files(zkey, wrong);
    const auto opened = open_key(files.key.path());
    EXPECT_TRUE(proves(opened));
    EXPECT_EQ(check(opened), ZKP_INVALID_ARGUMENT);
    EXPECT_THAT(check(opened).message, HasSubstr(files.cache_path));
    EXPECT_EQ(read(files.cache_path), wrong);

    ASSERT_EQ(finish(zkp_key_prepare(opened, nullptr, 0, nullptr, nullptr)), ZKP_OK);
    ASSERT_EQ(finish(zkp_key_save_cache(opened, files.cache_path.c_str())), ZKP_OK);
    EXPECT_EQ(check(open_key(files.key.path())), ZKP_OK);
  }
}

TEST_F(Prepared, ACacheThatGivesAnInvalidProofIsDroppedAndTheKeySaysSo) {
  // The forged cache has the points of another key, this key's digest, and a matching checksum.
  constexpr std::size_t kChecksumAt = 16, kKeyAt = 32, kDigestBytes = 16;
  std::string forged = cache_of(read(kProduct + "product_0000.zkey"));
  forged.replace(kKeyAt, kDigestBytes, cache_of(zkey), kKeyAt, kDigestBytes);
  std::ranges::copy(prover::circom::digest_of(base::as_bytes(forged).subspan(kKeyAt)),
                    &forged[kChecksumAt]);
  const KeyWithCache files(zkey, forged);
  const auto opened = open_key(files.key.path());
  ASSERT_EQ(check(opened), ZKP_OK);

  EXPECT_TRUE(proves(opened));
  EXPECT_EQ(check(opened), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(check(opened).message, files.cache_path + ": it gave an invalid proof");
  EXPECT_EQ(export_cache(opened), ZKP_INVALID_ARGUMENT);

  ASSERT_EQ(finish(zkp_key_prepare(opened, nullptr, 0, nullptr, nullptr)), ZKP_OK);
  EXPECT_TRUE(proves(opened));
  EXPECT_EQ(check(opened), ZKP_OK);
}

TEST_F(Prepared, RefusesTheFilesOfAnotherCircuit) {
  for (const std::string& wrong : {read(kWeigh + ".r1cs"), r1cs.substr(0, 100), zkey}) {
    EXPECT_EQ(finish(zkp_key_prepare(key, wrong.data(), wrong.size(), nullptr, nullptr)),
              ZKP_INVALID_ARGUMENT);
  }
  EXPECT_EQ(finish(zkp_key_prepare(key, nullptr, 0, open_program(kWeigh + ".wasm"), nullptr)),
            ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(check(key), ZKP_NOT_FOUND);
}

TEST_F(Prepared, ReferencesAreInputsOrWitnesses) {
  ASSERT_EQ(prepare_with({kMadeUp, std::string(kProductInputs)}, program, watched_job()), ZKP_OK);
  EXPECT_TRUE(std::ranges::is_sorted(fractions));
  EXPECT_THAT(saving, testing::AllOf(testing::Ge(0), testing::Lt(1)));
  const std::string cache = export_cache(key).bytes;
  EXPECT_TRUE(proves(key));
  EXPECT_TRUE(proves_product(full_prove(key, program, R"({"x": 2, "y": 3})"), 15));
  EXPECT_EQ(full_prove(key, program, kMadeUp), ZKP_OK);
  EXPECT_EQ(check(key), ZKP_OK);

  const std::string packed = piped_through("gzip", calculate(program, kMadeUp).bytes);
  ASSERT_EQ(prepare_with({packed, wtns}, program), ZKP_OK);
  EXPECT_EQ(export_cache(key).bytes, cache);
  EXPECT_EQ(prepare_with({wtns}, nullptr), ZKP_OK);

  ASSERT_EQ(prepare_with({}, program), ZKP_OK);
  EXPECT_EQ(saving, 0);
  EXPECT_NE(export_cache(key).bytes, cache);
}

TEST_F(Prepared, ACacheRevealsItsReferenceAndNoWitnessThatWasProved) {
  // The forms are the bytes of x, and the first bytes of its Montgomery form, x * 2^256 mod r.
  constexpr std::string_view kSecret =
      R"({"x": "0x7820666f2065756c6176207465726365732061", "y": "2"})";
  const std::string forms[] = {"a secret value of x",
                               "\xe2\x92\x9a\x35\x7f\x0e\x09\x9d\x2e\x14\xc0\x02"};
  for (int i = 0; i < 3; ++i) ASSERT_EQ(full_prove(key, program, kSecret), ZKP_OK);
  for (const auto& references : {std::vector<std::string>(), std::vector<std::string>{kMadeUp}}) {
    ASSERT_EQ(prepare_with(references, program), ZKP_OK);
    const std::string cache = export_cache(key).bytes;
    EXPECT_EQ(!cache.contains(kMadeUpBytes), references.empty());
    for (const std::string& form : forms) EXPECT_EQ(cache.find(form), std::string::npos);
    ASSERT_EQ(full_prove(key, program, kSecret), ZKP_OK);
  }
}

TEST_F(Prepared, AnErrorNamesItsReferenceAndComesBeforeTheWork) {
  constexpr std::size_t kFirstValueAt = 76;
  std::string without_one = wtns;
  without_one[kFirstValueAt] = 2;
  for (const auto& [wrong, blame] : std::map<std::string, std::string>{
           {R"({"x": 1})", "wrong_input inputs"},
           {"{", "wrong_input inputs"},
           {zkey, "wrong_file inputs"},
           {read(kCount + ".wtns"), "mismatch wtns"},
           {wtns.substr(0, 100), "damaged_file wtns"},
           {without_one, "malformed wtns"},
       }) {
    saving = -1;
    const Outcome outcome = prepare_with({wtns, wrong}, program, watched_job());
    EXPECT_EQ(outcome, ZKP_INVALID_ARGUMENT);
    EXPECT_EQ(outcome.blame, blame);
    EXPECT_THAT(outcome.message, StartsWith("references[1]: "));
    EXPECT_EQ(saving, 0);
  }
  const Outcome without_program = prepare_with({kMadeUp}, nullptr, job);
  EXPECT_EQ(without_program.blame, "wrong_arguments wasm");
  EXPECT_THAT(without_program.message, StartsWith("references[0]: "));
  EXPECT_EQ(prepare_with({kMadeUp}, open_program(kWeigh + ".wasm"), job).blame, "mismatch wasm");
  EXPECT_TRUE(fractions.empty());
  EXPECT_EQ(check(key), ZKP_NOT_FOUND);
}

TEST_F(Prepared, OnlyAFailedAssertionOfAReferenceIsUnsatisfied) {
  const auto prepare_key = [](zkp_key* handle, const zkp_program* with, std::string_view file) {
    const zkp_reference reference = {file.data(), file.size()};
    return finish(
        zkp_key_prepare_with_references(handle, nullptr, 0, with, &reference, 1, nullptr, nullptr));
  };
  const Outcome failed = prepare_key(open_key(kCount + ".zkey"), open_program(kCount + ".wasm"),
                                     R"({"n": 1, "index": 2})");
  EXPECT_EQ(failed, ZKP_UNSATISFIED);
  EXPECT_EQ(failed.blame, "unsatisfied inputs");
  EXPECT_THAT(failed.message, StartsWith("references[0]: "));
  EXPECT_EQ(prepare_key(open_key(kProduct + "product_plonk.zkey"), nullptr, wtns),
            ZKP_INVALID_ARGUMENT);
}

TEST_F(Prepared, SavingNeverOverwritesCircuitFiles) {
  ASSERT_EQ(prepare(), ZKP_OK);
  for (const std::string& content : {zkey, piped_through("gzip", zkey), r1cs}) {
    const TemporaryFile file(content);
    EXPECT_EQ(finish(zkp_key_save_cache(key, file.path())), ZKP_INVALID_ARGUMENT);
    EXPECT_EQ(read(file.path()), content);
  }
  EXPECT_EQ(finish(zkp_key_save_cache(key, "/missing/cache")), ZKP_IO_ERROR);
}

TEST_F(Prepared, ProgressGrowsFromZeroToOne) {
  ASSERT_EQ(prepare(watched_job()), ZKP_OK);
  ASSERT_GE(fractions.size(), 2U);
  EXPECT_EQ(fractions.front(), 0);
  EXPECT_EQ(fractions.back(), 1);
  EXPECT_TRUE(std::ranges::is_sorted(fractions));
}

TEST_F(Prepared, CancellingLeavesTheKeyAsItWas) {
  on_progress = [&] { zkp_job_cancel(job); };
  EXPECT_EQ(prepare(watched_job()), ZKP_CANCELLED);
  EXPECT_EQ(use(key, cache_of(zkey), job), ZKP_CANCELLED);
  EXPECT_EQ(check(key), ZKP_NOT_FOUND);
  EXPECT_TRUE(proves(key));
}

TEST_F(Prepared, TheCacheHasAtMostHalfOfTheMemory) {
  ASSERT_EQ(prepare(), ZKP_OK);
  const std::size_t full_bytes = export_cache(key).bytes.size();
  zkp_job_set_preparation_memory(job, full_bytes);
  ASSERT_EQ(prepare(job), ZKP_OK);
  EXPECT_LE(export_cache(key).bytes.size(), full_bytes / 2);
  EXPECT_TRUE(proves(key));

  zkp_job_set_preparation_memory(job, 0);
  ASSERT_EQ(prepare(job), ZKP_OK);
  EXPECT_EQ(export_cache(key).bytes.size(), full_bytes);
}

TEST_F(Prepared, NoProofWaitsForAPreparationThatPauses) {
  on_progress = [&] {
    if (fractions.size() % 16 != 1) return;
    std::thread([&] {
      EXPECT_TRUE(proves_product(full_prove(key, program, kProductInputs)));
    }).join();
  };
  EXPECT_EQ(prepare(watched_job()), ZKP_OK);
  EXPECT_FALSE(fractions.empty());
}

TEST_F(Prepared, AKeyGetsCachesWhileItProves) {
  const std::string cache = cache_of(zkey);
  std::atomic<bool> has_ended = false;
  std::thread prover([&] {
    for (int i = 0; i < 5; ++i) {
      EXPECT_TRUE(proves_product(full_prove(key, program, kProductInputs)));
    }
    has_ended = true;
  });
  do {
    EXPECT_EQ(use(key, cache), ZKP_OK);
  } while (!has_ended);
  prover.join();
  EXPECT_EQ(check(key), ZKP_OK);
}

TEST_F(Prepared, NullArgumentsGiveErrors) {
  ASSERT_EQ(prepare(), ZKP_OK);
  zkp_job_set_preparation_memory(nullptr, 1);
  const zkp_reference empty = {nullptr, 0};
  EXPECT_EQ(export_cache(nullptr), ZKP_INVALID_ARGUMENT);
  for (zkp_error* error : {
           zkp_key_prepare(nullptr, nullptr, 0, nullptr, nullptr),
           zkp_key_prepare(key, nullptr, 1, nullptr, nullptr),
           zkp_key_prepare_with_references(key, nullptr, 0, nullptr, nullptr, 1, nullptr, nullptr),
           zkp_key_prepare_with_references(key, nullptr, 0, nullptr, &empty, 1, nullptr, nullptr),
           zkp_key_use_cache(nullptr, "", 0, nullptr),
           zkp_key_use_cache(key, nullptr, 0, nullptr),
           zkp_key_use_cache_file(nullptr, "", nullptr),
           zkp_key_use_cache_file(key, nullptr, nullptr),
           zkp_key_check_cache(nullptr),
           zkp_key_export_cache(key, nullptr),
           zkp_key_save_cache(nullptr, ""),
           zkp_key_save_cache(key, nullptr),
       }) {
    const Outcome outcome = finish(error);
    EXPECT_EQ(outcome, ZKP_INVALID_ARGUMENT);
    EXPECT_THAT(outcome.message, HasSubstr("is null"));
  }
}

}  // namespace
}  // namespace zkp::bindings::calls
