#include "prover/tools/trusted_setup/powers/contribute.h"

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "prover/math/points/testing_points.h"
#include "prover/tools/trusted_setup/powers/exchange.h"
#include "prover/tools/trusted_setup/powers/test_ceremonies.h"

namespace zkp::prover::tools::trusted_setup::powers::contribute_test {
namespace {

Bytes challenge_of(const Bytes& ptau, const Pieces& pieces = {}) {
  Bytes challenge;
  EXPECT_TRUE(export_challenge(ptau, append_to(challenge), fast_job(), pieces).ok());
  return challenge;
}

base::Result<Bytes> response_to(const Bytes& challenge, const Pieces& pieces = {}) {
  math::ChaCha generator(TranscriptHash{7});
  Bytes response;
  ZKP_CHECK(respond(challenge, generator, append_to(response), fast_job(), pieces));
  return response;
}

base::Result<Bytes> imported(const Import& import, const Pieces& pieces = {}) {
  return written_by(
      [&](base::NewFile& out) { return import_response(import, out, fast_job(), pieces); });
}

// snarkjs ptn bn128 1 0.ptau; snarkjs ptb 0.ptau 1.ptau 0102 10 -n=x; snarkjs pt2 1.ptau 2.ptau;
// snarkjs ptej 2.ptau 2.json; sha256sum 1.ptau 2.json
TEST(Powers, AreTheBytesOfSnarkjs) {
  const Bytes ptau = with_beacon(new_ptau(1)).value();
  EXPECT_EQ(base::to_hex(base::sha256(ptau)),
            "c0fdbfb073a80a5f24c94932db4857211bffcfbc90cd91219c4e581887ff9e11");
  Bytes json;
  ASSERT_TRUE(export_json(Workplace().add_bases(ptau).value(), append_to(json), fast_job()).ok());
  EXPECT_EQ(base::to_hex(base::sha256(json)),
            "19db8405a9d9da375ac92160fda423e35470962fa61f6d008b40f18b94f5af2e");
}

TEST(Powers, DoNotDependOnThePieces) {
  const Bytes start = new_ptau(3), ptau = with_beacon(start).value();
  EXPECT_EQ(with_beacon(start, kTinyPieces).value(), ptau);
  const Bytes challenge = challenge_of(ptau), response = response_to(challenge).value();
  EXPECT_EQ(challenge_of(ptau, kTinyPieces), challenge);
  EXPECT_EQ(response_to(challenge, kTinyPieces).value(), response);
  for (const bool with_points : {true, false}) {
    const Import import = {.ptau = ptau, .response = response, .with_points = with_points};
    EXPECT_EQ(imported(import, kTinyPieces).value(), imported(import).value());
  }
  EXPECT_EQ(verdict_on(imported({ptau, response}).value(), kTinyPieces), "valid");
}

TEST(Contribute, RefusesAPointOutsideItsSubgroup) {
  base::SeededRandom random(1);
  const G2Affine outsider = math::curve_point(random);
  Bytes ptau = new_ptau(6), challenge = challenge_of(ptau);
  put(ptau, offset_of(ptau, 3) + 5 * sizeof(G2Affine), outsider);
  EXPECT_EQ(with_beacon(ptau).error().message, "ptau: section 3[5] is not in its subgroup");
  std::ranges::copy(encode(std::span(&outsider, 1), Form::uncompressed),
                    &challenge[kHashBytes + 127 * sizeof(G1Affine) + 5 * sizeof(G2Affine)]);
  EXPECT_EQ(response_to(challenge).error().message, "challenge: tauG2[5] is not in its subgroup");
}

TEST(Contribute, IsCancelled) {
  std::stop_source source;
  Job job = fast_job();
  job.stop = source.get_token();
  job.progress = [&](double, const char*) { source.request_stop(); };
  EXPECT_EQ(with_beacon(new_ptau(2), {}, job).error().code, base::ErrorCode::cancelled);
}

TEST(ExportChallenge, RefusesPointsOfAnotherContribution) {
  Bytes ptau = with_beacon(new_ptau(2)).value(), challenge;
  put(ptau, offset_of(ptau, 5) + sizeof(G1Affine), math::g1_generator());
  EXPECT_EQ(export_challenge(ptau, append_to(challenge), fast_job()).error().message,
            "ptau: the next challenge of the last contribution does not match the points");
}

TEST(ImportResponse, ChecksTheProofsUnlessToldNotTo) {
  const Bytes ptau = new_ptau(2);
  Bytes response = response_to(challenge_of(ptau)).value();
  response[kHashBytes + 32] ^= 0x80;  // The flip negates tau.
  EXPECT_EQ(imported({ptau, response}).error().message,
            "ptau: the response: tau in G1 was not multiplied by the secret of the proof");
  const auto unchecked = imported({.ptau = ptau, .response = response, .with_checks = false});
  EXPECT_NE(verdict_on(unchecked.value()), "valid");
}

TEST(ImportResponse, RefusesTheAnswerToAnotherChallenge) {
  const Bytes start = new_ptau(1), response = response_to(challenge_of(start)).value();
  const auto result = imported({with_beacon(start).value(), response});
  EXPECT_TRUE(result.error().message.starts_with("response: it answers the challenge e809c07e01ec"))
      << result.error().message;
}

TEST(Contribute, RefusesInfinity) {
  Bytes ptau = new_ptau(2);
  std::fill_n(&ptau[offset_of(ptau, 4) + sizeof(G1Affine)], sizeof(G1Affine), 0);
  const auto made = with_beacon(ptau);
  ASSERT_FALSE(made.ok());
  EXPECT_EQ(made.error().message, "ptau: section 4[1] is infinity");
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup::powers::contribute_test
