#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/wtns.h"
#include "prover/circom/witness/inputs/test_module.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::cluster::proofs::expected_signals_test {
namespace {

class ExpectedSignalsTest : public testing::Test {
 protected:
  std::string expected(const statement::Statement& statement, base::ByteView inputs,
                       const RegisteredKey& key = {}) {
    return proofs_.expected_signals(statement, inputs, key).value().json;
  }

  base::SystemRandom random_;
  const CircomChecker proofs_{{.kernels = prover::math::portable_kernels(), .random = random_}};
};

TEST_F(ExpectedSignalsTest, AreCalculatedForBuiltInCircuits) {
  const auto sum = [&](const char* inputs) {
    return expected({"addition"}, base::as_bytes(inputs));
  };
  EXPECT_EQ(sum(R"({"inputs": {"a": "3", "b": "4"}})"), R"(["7"])");
  EXPECT_EQ(sum(R"({"inputs": {"a": "3", "b": "4", "sum": "8"}})"), "null");
}

TEST_F(ExpectedSignalsTest, AreInTheWitnessOfAClient) {
  const auto witness = catalogue::solve({"addition", {}}, {.private_inputs = {"3", "4"}}).value();
  const base::SecretBytes file = prover::circom::write_wtns(witness);
  EXPECT_EQ(expected({"addition", InputKind::witness}, file.reveal()), R"(["7"])");
  EXPECT_EQ(expected({"test/9", InputKind::witness}, file.reveal()), "null") << "it is too short";
  EXPECT_FALSE(
      proofs_.expected_signals({"addition", InputKind::witness}, file.reveal().first(60), {}).ok());
}

// The public signals of weigh.circom are sum, product and b. `a` is declared before b, but private.
// snarkjs calculated weigh.wtns from these inputs.
TEST_F(ExpectedSignalsTest, ContainThePublicInputsOfARegisteredCircuit) {
  const base::Bytes r1cs = prover::circom::witness::test_file("weigh.r1cs"),
                    wasm = prover::circom::witness::test_file("weigh.wasm");
  auto made = prover::systems::groth16::setup(
                  prover::circom::read_r1cs(r1cs).value(),
                  {.kernels = prover::math::portable_kernels(), .random = random_})
                  .value();
  const base::Bytes zkey = prover::systems::groth16::write_zkey(made);
  const CheckedKey checked =
      proofs_.check_key({.constraints = r1cs, .key = zkey, .program = wasm}, {}).value();
  const RegisteredKey key{checked.verification_key_json, checked.inputs};

  const statement::ExpectedSignals known{
      expected({"default:weigh@1"}, prover::circom::witness::test_file("weigh.json"), key)};
  const std::string all = expected({"default:weigh@1", InputKind::witness},
                                   prover::circom::witness::test_file("weigh.wtns"), key);
  const auto signals = prover::systems::groth16::read_public_json(all).value();
  ASSERT_EQ(signals.size(), 3U);
  EXPECT_EQ(known.json, "[null,null,\"" + signals[2].to_decimal() + "\"]");
  EXPECT_TRUE(statement::are_expected(all, known));
}

}  // namespace
}  // namespace zkp::cluster::proofs::expected_signals_test
