#include "prover/tools/solidity/contract.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "prover/circom/formats/test_files.h"
#include "prover/systems/groth16/formats/calldata.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"

namespace zkp::prover::tools::solidity {
namespace {

namespace groth16 = systems::groth16;

using testing::HasSubstr;
using testing::Not;

groth16::VerifyingKey product_key() {
  auto key = groth16::read_zkey_verifying_key(circom::test_file("product.zkey"));
  EXPECT_TRUE(key.ok());
  return std::move(key).value();
}

std::string write_solidity_verifier(const groth16::VerifyingKey& key) {
  return contract_for(groth16::write_verification_key_json(key));
}

// test/interop/solidity.mjs runs the contract.
TEST(Solidity, HoldsTheKey) {
  const groth16::VerifyingKey key = product_key();
  const std::string text = write_solidity_verifier(key);
  for (const auto* point : {&key.beta2, &key.gamma2, &key.delta2}) {
    for (const auto* number : {&point->x.c0, &point->x.c1, &point->y.c0, &point->y.c1}) {
      EXPECT_THAT(text, HasSubstr(number->to_decimal()));
    }
  }
  for (const auto* point : {&key.alpha1, &key.ic.front(), &key.ic.back()}) {
    EXPECT_THAT(text, HasSubstr(point->x.to_decimal()));
    EXPECT_THAT(text, HasSubstr(point->y.to_decimal()));
  }
}

TEST(Solidity, HasATermForTheLastOfManySignals) {
  groth16::VerifyingKey key = product_key();
  key.ic.resize(41, key.ic[1]);
  key.ic.back().y = -key.ic.back().y;
  const std::string text = write_solidity_verifier(key);
  EXPECT_THAT(text, HasSubstr("uint256[40] calldata _pubSignals"));
  EXPECT_THAT(text, HasSubstr(key.ic.back().y.to_decimal()));
}

TEST(Solidity, ACircuitWithoutPublicSignalsHasNoSignalsParameter) {
  groth16::VerifyingKey key = product_key();
  key.ic.resize(1);
  const std::string text = write_solidity_verifier(key);
  EXPECT_THAT(text, HasSubstr("calldata _pC\n    ) public"));
  EXPECT_THAT(text, Not(HasSubstr("(_pubSignals,")));
}

TEST(Solidity, WritesTheCalldataOfSnarkjs) {
  const auto proof = groth16::read_proof_json(circom::test_text("proof.json"));
  const auto signals = circom::read_public_json(circom::test_text("public.json"));
  ASSERT_TRUE(proof.ok() && signals.ok());
  // `snarkjs zkey export soliditycalldata` appends a newline.
  EXPECT_EQ(groth16::write_solidity_calldata(*proof, *signals) + "\n",
            circom::test_text("calldata.txt"));
}

TEST(Solidity, TheCalldataSeparatesSignalsByCommas) {
  const std::vector<math::Fr> signals = {math::Fr::from_u64(1), math::Fr::from_u64(255)};
  EXPECT_THAT(
      groth16::write_solidity_calldata({}, signals),
      testing::EndsWith("[\"0x0000000000000000000000000000000000000000000000000000000000000001\","
                        "\"0x00000000000000000000000000000000000000000000000000000000000000ff\"]"));
  EXPECT_THAT(groth16::write_solidity_calldata({}, {}), testing::EndsWith(",[]"));
}

}  // namespace
}  // namespace zkp::prover::tools::solidity
