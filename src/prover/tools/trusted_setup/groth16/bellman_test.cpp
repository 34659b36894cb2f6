#include "prover/tools/trusted_setup/groth16/bellman.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "prover/tools/trusted_setup/groth16/test_keys.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"

// test/interop/exports.mjs takes turns with snarkjs.
namespace zkp::prover::tools::trusted_setup::bellman_test {
namespace {

using systems::groth16::ZkeyLayout;
using testing::HasSubstr;

// Offsets in the parameters of product.zkey, which has 5 wires, 1 public signal and 4 rows.
constexpr std::size_t kDelta2 = 448, kIc = 576, kH = kIc + 4 + 2 * 64, kL = kH + 4 + 3 * 64;

Bytes exported(const Bytes& zkey) {
  Bytes file;
  EXPECT_TRUE(export_bellman(*ZkeyLayout::parse(zkey), append_to(file), test_options()).ok());
  return file;
}

base::Result<Bytes> response_to(const Bytes& challenge) {
  ZKP_TRY(const BellmanLayout parameters, BellmanLayout::parse(challenge));
  math::ChaCha generator = generator_of(test_options().random, "text");
  Bytes file;
  ZKP_TRY(const TranscriptHash hash,
          contribute_to_bellman(parameters, generator, append_to(file), test_options()));
  EXPECT_EQ(hash, hash_of(BellmanLayout::parse(file)->contributions.list.back()));
  return file;
}

base::Result<Bytes> imported(const Bytes& zkey, const Bytes& response) {
  ZKP_TRY(const BellmanLayout parameters, BellmanLayout::parse(response));
  Bytes file;
  ZKP_CHECK(
      import_bellman(*ZkeyLayout::parse(zkey), parameters, "Ann", append_to(file), test_options()));
  return file;
}

std::string error_of(const base::Result<Bytes>& result) {
  return result.ok() ? "none" : result.error().message;
}

TEST(Bellman, ExportsTheFileOfSnarkjs) {
  EXPECT_EQ(exported(test_file("product.zkey")), test_file("product.mpcparams"));
}

TEST(Bellman, ContributionsMakeAValidKey) {
  const Bytes zkey = test_file("product.zkey"), first = test_file("product_0000.zkey");
  const Bytes response = *response_to(*response_to(exported(zkey)));
  const Bytes key = *imported(zkey, response);
  const auto valid =
      verify_key(*ZkeyLayout::parse(first), test_file("product.ptau"), key, test_options());
  ASSERT_TRUE(valid.ok()) << valid.error().message;
  std::vector<std::string> names;
  for (const KeyContribution& one : valid->list) names.push_back(one.parameters.name);
  EXPECT_THAT(names, testing::ElementsAre("one", "last", "Ann", "Ann"));
  EXPECT_EQ(exported(key), response);
}

TEST(Bellman, ImportsOnlyWhatContinuesTheCeremony) {
  const Bytes zkey = test_file("product.zkey"), first = test_file("product_0000.zkey");
  EXPECT_THAT(error_of(imported(zkey, exported(first))), HasSubstr("1 is missing"));
  EXPECT_THAT(error_of(imported(zkey, *response_to(exported(first)))), HasSubstr("1 is different"));
  Bytes file = exported(first);
  file.end()[-5] ^= 1;
  EXPECT_THAT(error_of(imported(first, file)), HasSubstr("circuit hash"));
  file = exported(first);
  file[kH + 3] = 2;
  file.erase(file.begin() + kH + 4, file.begin() + kH + 4 + 64);
  EXPECT_EQ(error_of(imported(first, file)), "zkey: the parameters have 2 points in H, want 3");
}

// A multiple of such a point could tell something about the secret.
TEST(Bellman, RefusesPointsOutsideOfTheirGroups) {
  const auto error_after_flip = [](std::size_t at, std::uint8_t mask = 1) {
    Bytes file = test_file("product.mpcparams");
    file[at] ^= mask;
    EXPECT_EQ(error_of(imported(test_file("product.zkey"), file)), error_of(response_to(file)));
    return error_of(response_to(file));
  };
  EXPECT_EQ(error_after_flip(kDelta2 + 9), "mpcparams: delta2 is not a point of its group");
  EXPECT_EQ(error_after_flip(kH + 4 + 64 + 9), "mpcparams: H[1] is not on its curve");
  EXPECT_EQ(error_after_flip(kL + 4, 0x80), "mpcparams: L[0] is not on its curve");
  // This flag means infinity, but only if all other bits are 0.
  EXPECT_EQ(error_after_flip(kL + 4, 0x40), "mpcparams: L[0] is not on its curve");
}

TEST(Bellman, RefusesWrongSizes) {
  const Bytes whole = exported(test_file("product_0000.zkey"));
  circom::for_each_truncation(whole, [](base::ByteView cut) {
    EXPECT_THAT(BellmanLayout::parse(cut).error().message, HasSubstr("incomplete"));
  });
  Bytes file = whole;
  file.push_back(0);
  EXPECT_THAT(error_of(response_to(file)), HasSubstr("1 bytes after its last"));
  file = whole;
  file.end()[-4] = 0xff;
  EXPECT_THAT(error_of(response_to(file)), HasSubstr("want at most 30000"));
}

TEST(VerifyKeyFromFirst, RefusesAnotherFirstKey) {
  const Bytes zkey = test_file("product.zkey"), ptau = test_file("product.ptau");
  const auto verdict = [&](const Bytes& first) {
    const auto valid = verify_key(*ZkeyLayout::parse(first), ptau, zkey, test_options());
    return valid.ok() ? "valid" : valid.error().message;
  };
  Bytes first = test_file("product_0000.zkey");
  EXPECT_EQ(verdict(first), "valid");
  EXPECT_THAT(verdict(zkey), HasSubstr("not the first of a ceremony"));
  put(first, static_cast<std::size_t>(ZkeyLayout::parse(first)->c.data() - first.data()),
      math::g1_generator());
  EXPECT_THAT(verdict(first), HasSubstr("a point of C"));
}

TEST(Bellman, ImportChecksTheNewContributions) {
  const Bytes zkey = test_file("product.zkey"), response = *response_to(exported(zkey));
  Bytes other_transcript = response, other_delta = response;
  other_transcript.back() ^= 1;
  EXPECT_THAT(error_of(imported(zkey, other_transcript)),
              HasSubstr("contribution 3: its transcript"));
  std::copy_n(&exported(zkey)[kDelta2], sizeof(G2Affine), &other_delta[kDelta2]);
  EXPECT_THAT(error_of(imported(zkey, other_delta)), HasSubstr("delta2 is not the same multiple"));
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup::bellman_test
