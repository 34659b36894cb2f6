// The library takes a witness graph in place of a .wasm, and a key of arkworks in place of a .zkey.
#include <gmock/gmock.h>

#include "bindings/c/test_calls.h"
#include "prover/engine/systems.h"

namespace zkp::bindings::calls {
namespace {

const std::string kGraph = kProduct + "graphs/product.wcd";

TEST(OtherProvers, AGraphProvesWithAKeyOfArkworks) {
  const std::string key = read(kProduct + "arkworks/product.arks.zkey");
  EXPECT_TRUE(proves_product(full_prove(borrow_key(key), open_program(kGraph), kProductInputs)));
  const std::string packed = piped_through("gzip", read(kGraph));
  EXPECT_TRUE(proves_product(full_prove(key_from(key), program_from(packed), kProductInputs)));
}

void check_both_reductions(const std::string& folder) {
  for (const char* name : {"arkworks/own.arkzkey", "arkworks/circom.arkzkey"}) {
    const auto key = open_key(folder + name);
    const auto verifier = verifier_from(export_verification_key(key).bytes);
    std::string wtns = read(folder + "product.wtns"), wrong = wtns;
    wrong[wrong.size() - 32] ^= 1;
    for (int round = 0; round < 2; ++round) {
      const Proof made = prove(key, wtns);
      EXPECT_EQ(verify(verifier, made.proof, R"(["178"])"), ZKP_OK) << name << made;
      EXPECT_EQ(prove(key, wrong), ZKP_UNSATISFIED);
      EXPECT_EQ(finish(zkp_key_prepare(key, nullptr, 0, nullptr, nullptr)), ZKP_OK);
    }
  }
}

TEST(OtherProvers, BothReductionsProveWithAndWithoutPreparation) {
  check_both_reductions(kProduct);
}

TEST(OtherProvers, BothReductionsProveOverTheSecondCurve) {
  if (prover::engine::curves().size() < 2) GTEST_SKIP() << "this build has only one curve";
  check_both_reductions(kProduct + "bls12381/");
}

TEST(OtherProvers, AKeyWithoutMatricesSaysHowToAddThem) {
  EXPECT_THAT(open_key(kProduct + "arkworks/own.key").message,
              testing::HasSubstr("zkp zkey import arkworks"));
}

TEST(OtherProvers, ADamagedKeyGivesNoWrongProof) {
  const std::string file = read(kProduct + "arkworks/own.arkzkey");
  const std::string wtns = read(kProduct + "product.wtns");
  for (std::size_t at = 0; at < file.size(); at += 7) {
    EXPECT_EQ(key_from(file.substr(0, at)), ZKP_INVALID_ARGUMENT) << at;
    std::string changed = file;
    changed[at] ^= 1;
    const auto key = key_from(changed);
    if (key != ZKP_OK) continue;
    const Proof made = prove(key, wtns);
    if (made != ZKP_OK) continue;
    EXPECT_EQ(verify(verifier_from(export_verification_key(key).bytes), made.proof, made.signals),
              ZKP_OK)
        << at;
  }
}

}  // namespace
}  // namespace zkp::bindings::calls
