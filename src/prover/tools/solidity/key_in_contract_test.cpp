#include "prover/tools/solidity/key_in_contract.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

// test/interop/older_files.mjs reads the real contracts of snarkjs.
namespace zkp::prover::tools::solidity {
namespace {

using testing::HasSubstr;

std::string read(const std::string& contract) {
  const auto key = key_in_contract(SourceTokens(contract));
  return key.ok() ? *key : key.error().message;
}

const std::string kKey = nlohmann::json::parse(R"({"protocol": "groth16", "vk_alpha_1": ["1", "2"],
    "vk_beta_2": [["4", "3"], ["6", "5"]], "vk_gamma_2": [["8", "7"], ["10", "9"]],
    "vk_delta_2": [["12", "11"], ["14", "13"]], "IC": [["15", "16"], ["0", "0"]]})")
                             .dump();

const std::string kInConstants = R"(
    uint256 constant alphax = 1; uint256 constant alphay = 2;
    uint256 constant betax1 = 3; uint256 constant betax2 = 4; uint256 constant betay1 = 5; uint256 constant betay2 = 6;
    uint256 constant gammax1 = 7; uint256 constant gammax2 = 8; uint256 constant gammay1 = 9; uint256 constant gammay2 = 10;
    uint256 constant deltax1 = 11; uint256 constant deltax2 = 12; uint256 constant deltay1 = 13; uint256 constant deltay2 = 14;
    uint256 constant IC0x = 15; uint256 constant IC0y = 16; uint256 constant IC1x = 0; uint256 constant IC1y = 0;)";

TEST(KeyInContract, ReadsEachForm) {
  EXPECT_EQ(read(kInConstants), kKey);
  EXPECT_EQ(read(std::string(kInConstants).insert(kInConstants.find("= 15") + 3, "_")), kKey);
  EXPECT_EQ(read(R"(
      vk.alfa1 = Pairing.G1Point(uint256(1), uint256(2)); vk.beta2 = Pairing.G2Point([3, 4], [5, 6]);
      vk.gamma2 = Pairing.G2Point([7, 8], [9, 10]); vk.delta2 = Pairing.G2Point([11, 12], [13, 14]);
      vk.IC[0] = Pairing.G1Point(15, 16); vk.IC[1] = Pairing.G1Point(0, 0);)"),
            kKey);
  EXPECT_EQ(read(R"(
      store_pair(m, 15, 16) add_term(m, 0, 0, calldataload(signals)) store_pair(add(p, 192), 1, 2)
      store_pair(add(p, 256), 3, 4) store_pair(add(p, 320), 5, 6) store_pair(add(p, 384), mload(m), mload(add(m, 32)))
      store_pair(add(p, 448), 7, 8) store_pair(add(p, 512), 9, 10)
      store_pair(add(p, 640), 11, 12) store_pair(add(p, 704), 13, 14))"),
            kKey);
  EXPECT_EQ(read(R"(
      mstore(p, 15) mstore(add(p, 32), 16) mstore(add(p, 128), 0) mstore(add(p, 160), 0)
      mstore(add(p, 64), 7) mstore(add(p, 96), 8) mstore(add(p, 128), sub(Q, 9)) mstore(add(p, 160), sub(Q, 10))
      mstore(add(p, 384), 1) mstore(add(p, 416), 2)
      mstore(add(p, 448), 3) mstore(add(p, 480), 4) mstore(add(p, 512), sub(Q, 5)) mstore(add(p, 544), sub(Q, 6))
      mstore(add(p, 640), 11) mstore(add(p, 672), 12) mstore(add(p, 704), sub(Q, 13)) mstore(add(p, 736), sub(Q, 14))
      mstore(0, 0))"),
            kKey);
}

TEST(KeyInContract, IsNotMisledByCommentsAndStrings) {
  const std::string other = "uint256 constant deltax1 = 99;";
  for (const std::string& hidden : {"// " + other + "\r", "/* \n" + other + "*/",
                                    "\"\\\" " + other + "\"", std::string("'//'")}) {
    EXPECT_EQ(read(hidden + kInConstants), kKey) << hidden;
  }
  EXPECT_THAT(read(other + kInConstants), HasSubstr("several values of deltax1"));
  EXPECT_THAT(read("vk.alfa1 = 1;" + kInConstants), HasSubstr("several keys"));
  EXPECT_THAT(read("/*" + kInConstants), HasSubstr("has no key"));
  EXPECT_THAT(read("uint256 constant alphax = 1;"), HasSubstr("no constant alphay"));
}

TEST(Tokens, ComparesCodeWithoutNamesOfContracts) {
  const SourceTokens code("pragma solidity ^0.8.0; contract A { uint x = 1; }");
  EXPECT_TRUE(code.has_code_of(SourceTokens("// B\ncontract  B {uint x=1;}")));
  EXPECT_FALSE(code.has_code_of(SourceTokens("contract A { uint x = 2; }")));
  EXPECT_FALSE(code.has_code_of(SourceTokens("contract A { pragma() back_door(); uint x = 1; }")));
  EXPECT_FALSE(code.has_code_of(SourceTokens("contract A is Evil(1) { uint x = 1; }")));
  EXPECT_TRUE(
      SourceTokens("assembly {}").has_code_of(SourceTokens(R"(assembly ("memory-safe") {})")));
}

}  // namespace
}  // namespace zkp::prover::tools::solidity
