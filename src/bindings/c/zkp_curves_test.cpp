// Tests the functions of zkp.h with files over BLS12-381, which snarkjs has made.
#include <gmock/gmock.h>

#include "bindings/c/test_calls.h"
#include "prover/engine/systems.h"

namespace zkp::bindings::calls {
namespace {

const std::string kBls = kProduct + "bls12381/";

class SecondCurve : public testing::Test {
  void SetUp() override {
    if (prover::engine::curves().size() < 2) GTEST_SKIP() << "this build has only one curve";
  }
};

TEST_F(SecondCurve, ProvesAndVerifiesWithBothSystems) {
  const auto program = open_program(kBls + "product.wasm");
  EXPECT_EQ(calculate(program, kProductInputs).bytes, read(kBls + "product.wtns"));
  for (const auto& [zkey, prefix] : {std::pair("product", ""), {"product_plonk", "plonk_"}}) {
    const auto key = open_key(kBls + zkey + ".zkey");
    const std::string verification_key = read(kBls + prefix + "verification_key.json");
    EXPECT_EQ(without_spaces(export_verification_key(key).bytes), without_spaces(verification_key));
    const auto verifier = verifier_from(verification_key);
    for (const std::string& proof :
         {full_prove(key, program, kProductInputs).proof, read(kBls + prefix + "proof.json")}) {
      EXPECT_EQ(verify(verifier, proof, R"(["178"])"), ZKP_OK) << zkey;
      EXPECT_EQ(verify(verifier, proof, R"(["179"])"), ZKP_INVALID_PROOF) << zkey;
    }
  }
}

TEST_F(SecondCurve, ProvesWithACache) {
  const std::string zkey = read(kBls + "product.zkey");
  const KeyWithCache files(zkey, cache_of(zkey));
  const auto key = open_key(files.key.path());
  EXPECT_EQ(prove(key, read(kBls + "product.wtns")), ZKP_OK);
  EXPECT_EQ(finish(zkp_key_check_cache(key)), ZKP_OK);
}

TEST_F(SecondCurve, DoesNotMixWithTheFirst) {
  for (const auto& [one, other] : {std::pair(kBls, kProduct), {kProduct, kBls}}) {
    const auto key = open_key(one + "product.zkey");
    EXPECT_EQ(prove(key, read(other + "product.wtns")).blame, "unsupported_curve wtns");
    EXPECT_EQ(full_prove(key, open_program(other + "product.wasm"), kProductInputs).blame,
              "unsupported_curve wasm");
  }
}

}  // namespace
}  // namespace zkp::bindings::calls
