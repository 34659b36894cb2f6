// test/interop/other_provers.mjs gives these files to the commands, on both curves.
#include "prover/systems/groth16/formats/foreign_files.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "prover/circom/formats/test_files.h"
#include "prover/math/points/testing_points.h"
#include "prover/systems/groth16/formats/json.h"

namespace zkp::prover::systems::groth16::foreign_files_test {
namespace {

using circom::test_file;

// Returns the JSON of a file, or else why it has none.
std::string text_of(base::ByteView file) {
  const auto found = read_foreign_file(file);
  if (!found) return "unknown";
  return found->json.ok() ? *found->json : found->json.error().message;
}

TEST(ForeignFiles, AreTheSameInEachEncoding) {
  const auto proof = [](const char* name) { return read_proof_json(text_of(test_file(name))); };
  const auto key = [](const char* name) {
    return read_verification_key_json(text_of(test_file(name)));
  };
  EXPECT_EQ(proof("arkworks/own.raw.proof").value(), proof("arkworks/own.proof").value());
  EXPECT_EQ(key("arkworks/own.raw.vk").value(), key("arkworks/own.vk").value());
  for (const char* name : {"gnark/product.raw.proof", "gnark/product.proof.json"})
    EXPECT_EQ(proof(name).value(), proof("gnark/product.proof").value()) << name;
  for (const char* name : {"gnark/product.raw.vk", "gnark/product.vk.json"})
    EXPECT_EQ(key(name).value(), key("gnark/product.vk").value()) << name;
  for (const char* name : {"arkworks/own.public", "gnark/product.public"})
    EXPECT_EQ(text_of(test_file(name)), R"(["178"])");
}

TEST(ForeignFiles, HaveTheEndsOfOlderVersionsOfGnark) {
  const base::Bytes key = test_file("gnark/product.vk"),
                    proof = test_file("gnark/product.raw.proof");
  EXPECT_EQ(text_of(std::span(key).first(key.size() - 8)), text_of(key));
  base::Bytes with_unused_points(key.begin(), key.end() - 4);
  with_unused_points.resize(with_unused_points.size() + 128, 0x40);
  EXPECT_EQ(text_of(with_unused_points), text_of(key));
  EXPECT_EQ(text_of(std::span(proof).first(256)), text_of(proof));
}

TEST(ForeignFiles, IncludeTheProofsAndTheJsonOfGnark08) {
  const base::Bytes proof = test_file("gnark/product.proof");
  EXPECT_EQ(text_of(std::span(proof).first(128)), text_of(proof));
  auto json = nlohmann::json::parse(test_file("gnark/product.proof.json"));
  const auto text_of_json = [&] { return text_of(base::as_bytes(json.dump())); };
  const std::string want = text_of_json();
  json.erase("Commitments");
  json["Commitment"] = {{"X", 0}, {"Y", 0}};
  EXPECT_EQ(text_of_json(), want);
  json["Commitment"] = {{"X", 1}, {"Y", 2}};
  EXPECT_THAT(text_of_json(), testing::HasSubstr("commitments"));

  json = nlohmann::json::parse(test_file("gnark/product.vk.json"));
  const std::string key = text_of_json();
  json["CommitmentInfo"] = {{"Committed", nullptr}, {"HintID", 0}};
  EXPECT_EQ(text_of_json(), key);
  json["CommitmentInfo"]["Committed"] = {1};
  EXPECT_THAT(text_of_json(), testing::HasSubstr("commitments"));
  json["Note"] = 1;
  EXPECT_THAT(text_of_json(), testing::HasSubstr("does not write, \"Note\""));
}

TEST(ForeignFiles, OfNeighbouringKindsAreNamed) {
  base::Bytes proof = test_file("gnark/product.raw.proof");
  proof.resize(256);
  proof.insert(proof.begin(), {0x12, 0x34, 0x56, 0x78});
  EXPECT_THAT(text_of(proof), testing::HasSubstr("selector of four bytes"));

  base::Bytes key = test_file("arkworks/own.vk");
  const std::string size = std::to_string(key.size());
  key.resize(key.size() + 384);
  for (int list = 0; list < 2; ++list) {
    key.push_back(87);
    key.resize(key.size() + 7 + 87 * 192 + 1);
  }
  EXPECT_THAT(text_of(key), testing::HasSubstr("member vk, which is its first " + size + " bytes"));

  key = test_file("arkworks/own.raw.vk");
  key[0] ^= 1;
  EXPECT_THAT(text_of(key), testing::HasSubstr("such as BLS12-377"));
}

TEST(ForeignFiles, BareSignalsAreWholeNumbersBelowThePrime) {
  base::Bytes file(64);
  file[0] = '[';
  file[33] = 1;
  EXPECT_EQ(read_bare_signals(file), R"(["91","256"])");
  EXPECT_EQ(read_bare_signals(base::as_bytes("21" + std::string(62, '0') + "\n")), R"(["33"])");
  EXPECT_EQ(read_bare_signals(std::span(file).first(63)), std::nullopt);
  EXPECT_EQ(read_bare_signals(base::as_bytes(std::string(31, 'x') + "\n")), std::nullopt);
  file[63] = 0x31;
  EXPECT_EQ(read_bare_signals(file), std::nullopt);
}

TEST(ForeignFiles, DoNotHideTheMembersOfSnarkjs) {
  for (const auto& [ours, theirs] : {std::pair("proof.json", "gnark/product.proof.json"),
                                     std::pair("verification_key.json", "gnark/product.vk.json")}) {
    auto both = nlohmann::json::parse(test_file(ours));
    both.update(nlohmann::json::parse(test_file(theirs)));
    EXPECT_EQ(text_of(base::as_bytes(both.dump())), "unknown") << ours;
  }
}

// A second encoding of a proof would let anyone change its bytes and keep it valid.
TEST(ForeignFiles, HaveOneCompressedEncodingOfAProof) {
  const base::Bytes proof = test_file("arkworks/own.proof");
  const std::string json = text_of(proof);
  circom::for_each_flip(proof, [&](base::ByteView changed) { EXPECT_NE(text_of(changed), json); });
}

TEST(ForeignFiles, HaveNoPointsOutsideTheSubgroup) {
  base::SeededRandom random(1);
  const G2Affine outside = math::curve_point(random);
  base::Bytes proof = test_file("arkworks/own.proof");
  std::ranges::copy(circom::bytes_of(outside.x.c0.to_standard()), &proof[32]);
  std::ranges::copy(circom::bytes_of(outside.x.c1.to_standard()), &proof[64]);
  EXPECT_THAT(text_of(proof), testing::HasSubstr("subgroup"));
}

}  // namespace
}  // namespace zkp::prover::systems::groth16::foreign_files_test
