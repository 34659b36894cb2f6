#include "prover/tools/trusted_setup/groth16/verify_key.h"

#include <gtest/gtest.h>

#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/math/points/testing_points.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/tools/trusted_setup/groth16/test_keys.h"

namespace zkp::prover::tools::trusted_setup::verify_key_test {
namespace {

namespace groth16 = systems::groth16;

using math::Fr;
using math::G1;
using math::G2;
namespace at = product_zkey;

circom::ConstraintSystem product() { return circom::read_r1cs(test_file("product.r1cs")).value(); }

std::string verdict(const Bytes& zkey, const Bytes& ptau = test_file("product.ptau"),
                    const circom::ConstraintSystem& system = product()) {
  const auto result = verify_key(system, ptau, zkey, test_options());
  return result ? "valid" : result.error().message;
}

// Verifies product.zkey with a different value at one offset.
template <class Point>
std::string verdict_with(std::size_t place, const Point& point) {
  Bytes file = test_file("product.zkey");
  put(file, place, point);
  return verdict(file);
}

const G1Affine& other_g1() { return math::g1_generator(); }
const G2Affine& other_g2() { return math::g2_generator(); }

TEST(VerifyKey, AcceptsACeremonyOfSnarkjs) {
  const auto result =
      verify_key(product(), test_file("product.ptau"), test_file("product.zkey"), test_options());
  ASSERT_TRUE(result.ok()) << result.error().message;
  ASSERT_EQ(result->list.size(), 2U);
  EXPECT_EQ(result->list[0].parameters.name, "one");
  EXPECT_EQ(result->list[1].parameters.name, "last");
  EXPECT_EQ(result->list[1].parameters.beacon->iterations_log2, 10);
}

TEST(VerifyKey, AcceptsOurContributions) {
  EXPECT_EQ(verdict(contributed(contributed(test_file("product_0000.zkey")))), "valid");
  EXPECT_EQ(verdict(contributed(test_file("product.zkey"), {.name = "x"})), "valid");
}

TEST(VerifyKey, AcceptsAnUnchangedFirstKeyOnRequest) {
  const auto accepts = [](const groth16::ProvingKey& key) {
    return verify_key(product(), test_file("product.ptau"), groth16::write_zkey(key),
                      test_options(), FirstKey::accept)
        .ok();
  };
  auto key = groth16::read_zkey(test_file("product_0000.zkey"), circom::PointChecks::none).value();
  EXPECT_TRUE(accepts(key));
  for (G1Affine* point : {&key.delta1, &key.c.back(), &key.h.front()}) {
    const G1Affine right = std::exchange(*point, key.verifying.alpha1);
    EXPECT_FALSE(accepts(key));
    *point = right;
  }
}

TEST(VerifyKey, RefusesPointsThatAreNotPowersOfOneTau) {
  const Bytes genuine = test_file("product.ptau"), zkey = test_file("product.zkey");
  const Bytes first = test_file("product_0000.zkey");
  const auto layout = circom::PtauLayout::parse_powers(genuine).value();
  const auto start_of = [&](base::ByteView part) {
    return std::size_t(part.data() - genuine.data());
  };
  const std::size_t n = groth16::ZkeyLayout::parse(zkey)->h.size() / sizeof(G1Affine);
  std::vector<Bytes> changed(2 * n, genuine);
  const G1Affine alpha = base::UnalignedSpan<G1Affine>::from_bytes(layout.alpha_tau_g1)[0];
  for (std::size_t i = 0; i < 2 * n - 1; ++i)
    put(changed[i], start_of(layout.tau_g1) + i * sizeof(G1Affine), alpha);
  put(changed.back(), start_of(layout.tau_g2) + sizeof(G2Affine), other_g2());
  for (const Bytes& ptau : changed) {
    const auto result =
        verify_key(groth16::ZkeyLayout::parse(first).value(), ptau, zkey, test_options());
    EXPECT_EQ(result.error().message, "ptau: section 2 is not a sequence of powers of tau");
  }
  // The circuit hash does not cover this point.
  EXPECT_EQ(verdict(zkey, changed[n - 1]), "ptau: section 2 is not a sequence of powers of tau");
}

TEST(VerifyKey, RefusesPowersOfAnotherTauThanThatOfTheFirstKey) {
  Bytes ptau = test_file("product.ptau");
  const auto layout = circom::PtauLayout::parse_powers(ptau).value();
  const auto start_of = [&](base::ByteView part) { return std::size_t(part.data() - ptau.data()); };
  for (std::size_t at = 0; at < layout.tau_g1.size(); at += sizeof(G1Affine))
    put(ptau, start_of(layout.tau_g1) + at, other_g1());
  put(ptau, start_of(layout.tau_g2) + sizeof(G2Affine), other_g2());
  const Bytes first = test_file("product_0000.zkey");
  const auto result = verify_key(groth16::ZkeyLayout::parse(first).value(), ptau,
                                 test_file("product.zkey"), test_options());
  EXPECT_EQ(result.error().message,
            "zkey: a point of H in the first key does not match the powers of tau");
}

TEST(VerifyKey, RefusesAKeyWithoutContributions) {
  EXPECT_EQ(verdict(test_file("product_0000.zkey")),
            "zkey: there is no contribution, so anyone can forge proofs with this key");
}

TEST(VerifyKey, RefusesATamperedContribution) {
  EXPECT_EQ(verdict_with(at::kProofG2, other_g2()),
            "zkey: contribution 1: the proof of knowledge is wrong");
  EXPECT_EQ(verdict_with(at::kFirst, other_g1()),
            "zkey: contribution 1: delta was not multiplied by the secret of the proof");
  for (const std::size_t place : {at::kS, at::kXs}) {
    EXPECT_EQ(verdict_with(place, other_g1()),
              "zkey: contribution 1: its transcript does not match the previous contributions");
  }
  EXPECT_EQ(verdict_with(at::kTranscript, std::uint64_t{1}),
            "zkey: contribution 1: its transcript does not match the previous contributions");
  EXPECT_EQ(verdict_with(at::kContributions, std::uint64_t{1}),  // The circuit hash changes.
            "zkey: contribution 1: its transcript does not match the previous contributions");
}

TEST(VerifyKey, RefusesInfinityAndPointsOutsideTheGroups) {
  EXPECT_EQ(verdict_with(at::kProofG2, G2Affine::infinity()),
            "zkey: contribution 1: the proof of knowledge is wrong");
  EXPECT_EQ(verdict_with(at::kFirst, G1Affine::infinity()),
            "zkey: contribution 1: delta was not multiplied by the secret of the proof");
  base::SeededRandom random(1);
  EXPECT_EQ(verdict_with(at::kProofG2, math::curve_point(random)),
            "zkey: section 10: contribution 1: the point of G2 is not in its subgroup");
  EXPECT_EQ(verdict_with(at::kDelta2, math::curve_point(random)),
            "zkey: delta2 is not in its subgroup");
}

TEST(VerifyKey, RefusesContributionsInAnotherOrder) {
  Bytes file = test_file("product.zkey");
  const auto first = file.begin() + at::kFirst;
  std::rotate(first, first + at::kFirstBytes, file.end());
  EXPECT_EQ(verdict(file),
            "zkey: contribution 1: its transcript does not match the previous contributions");
}

TEST(VerifyKey, RefusesAnotherBeacon) {
  Bytes file = test_file("product.zkey");
  file.back() ^= 1;  // The beacon's value changes.
  EXPECT_EQ(verdict(file), "zkey: contribution 2: its points do not match its beacon");
}

TEST(VerifyKey, RefusesAnotherDelta) {
  EXPECT_EQ(verdict_with(at::kDelta1, -other_g1()),
            "zkey: delta1 does not match the last contribution");
  EXPECT_EQ(verdict_with(at::kDelta2, -other_g2()),
            "zkey: delta2 is not the same multiple of its generator as delta1");
  // This key comes from another ceremony, and its two points of delta match each other.
  const Bytes other = contributed(test_file("product.zkey"));
  Bytes file = test_file("product.zkey");
  std::copy_n(other.begin() + at::kDelta1, 64 + 128, file.begin() + at::kDelta1);
  EXPECT_EQ(verdict(file), "zkey: delta1 does not match the last contribution");
}

// Adds a contribution with this secret, but does not divide C and H by it.
Bytes with_secret(const Bytes& zkey, const Fr& secret) {
  const auto layout = groth16::ZkeyLayout::parse(zkey).value();
  const KeyContributions past = read_key_contributions(layout).value();
  KeyTranscript transcript(past.circuit_hash);
  for (const KeyContribution& contribution : past.list) transcript.add(contribution);
  const auto delta1 = get<G1Affine>(zkey, at::kDelta1);
  const auto delta2 = get<G2Affine>(zkey, at::kDelta2);
  KeyContribution made;
  made.delta_after = (G1::from_affine(delta1) * secret).to_affine();
  made.proof_g1 = {other_g1(), (G1::from_affine(other_g1()) * secret).to_affine()};
  made.transcript = transcript.next(made.proof_g1);
  made.proof_g2 = (G2::from_affine(hash_to_g2(made.transcript)) * secret).to_affine();
  auto key = groth16::read_zkey(zkey, circom::PointChecks::subgroup).value();
  key.delta1 = made.delta_after;
  key.verifying.delta2 = (G2::from_affine(delta2) * secret).to_affine();
  ++key.contributions[64];
  append_key_contribution(key.contributions, made);
  return groth16::write_zkey(key);
}

// Whether such a key is safe is for engine::find_flaws() to say.
TEST(VerifyKey, AcceptsAChainThatReturnsToTheFirstDelta) {
  const Fr secret = Fr::from_u64(7);
  const Bytes once = with_secret(test_file("product_0000.zkey"), secret);
  ASSERT_TRUE(verify_contributions(once, {}).ok());
  EXPECT_EQ(verdict(with_secret(once, secret.inverse())), "valid");
}

TEST(VerifyKey, RefusesPointsThatWereNotDivided) {
  const Bytes undivided = with_secret(test_file("product_0000.zkey"), Fr::from_u64(7));
  EXPECT_EQ(
      verdict(undivided),
      "zkey: a point of C does not match the circuit and the powers of tau, divided by delta");
  const Bytes file = contributed(test_file("product_0000.zkey"));
  const auto initial =
      groth16::read_zkey(test_file("product_0000.zkey"), circom::PointChecks::subgroup).value();
  for (const std::size_t i : {0U, 1U, 3U}) {
    Bytes changed = file;
    put(changed, at::kH + 64 * i, initial.h[i]);
    EXPECT_EQ(verdict(changed),
              "zkey: a point of H does not match the powers of tau, divided by delta");
  }
}

TEST(VerifyKey, RefusesAPointOfCThatWasNotDivided) {
  Bytes file = contributed(test_file("product_0000.zkey"));
  put(file, at::kC + 64, -get<G1Affine>(file, at::kC + 64));
  EXPECT_EQ(
      verdict(file),
      "zkey: a point of C does not match the circuit and the powers of tau, divided by delta");
}

TEST(VerifyKey, RefusesPointsOfAnotherCircuit) {
  EXPECT_EQ(verdict_with(at::kAlpha1, other_g1()), "zkey: alpha1 does not match the powers of tau");
  EXPECT_EQ(verdict_with(at::kBeta2, other_g2()), "zkey: beta2 does not match the powers of tau");
  EXPECT_EQ(verdict_with(at::kGamma2, -other_g2()),
            "zkey: gamma2 does not match the powers of tau");
  const std::string rest = " does not match the circuit and the powers of tau. " +
                           std::string(circom::kOtherCompilation);
  EXPECT_EQ(verdict_with(at::kIc + 64, other_g1()), "zkey: IC[1]" + rest);
  EXPECT_EQ(verdict_with(at::kA + 128, other_g1()), "zkey: A[2]" + rest);
  EXPECT_EQ(verdict_with(at::kB1 + 192, other_g1()), "zkey: B1[3]" + rest);
  EXPECT_EQ(verdict_with(at::kB2 + 384, other_g2()), "zkey: B2[3]" + rest);
  EXPECT_EQ(verdict_with(at::kCoefficients + 4 + 44 + 12, std::uint64_t{1}),
            "zkey: the coefficients[1]" + rest);
}

// The contributions are consistent with the wrong hash. Only the comparison
// with the circuit detects it.
TEST(VerifyKey, RefusesTheHashOfAnotherCircuit) {
  Bytes file = test_file("product_0000.zkey");
  file[at::kContributions] ^= 1;
  EXPECT_EQ(verdict(contributed(file)),
            "zkey: the circuit hash does not match the circuit and the powers of tau");
}

TEST(VerifyKey, RefusesAnotherCircuit) {
  circom::ConstraintSystem other = product();
  other.a.terms[0].coefficient += Fr::one();
  EXPECT_EQ(verdict(test_file("product.zkey"), test_file("product.ptau"), other).substr(0, 6),
            "zkey: ");
  other = product();
  ++other.wire_count;
  other.wire_labels.clear();
  EXPECT_EQ(verdict(test_file("product.zkey"), test_file("product.ptau"), other),
            "zkey: another circuit: 5 wires, 1 public signals and a domain of 2^2, want 6, 1 and "
            "2^2. " +
                std::string(circom::kOtherCompilation));
  other = product();
  other.c.terms[0].coefficient += Fr::one();  // Matrix C affects only the sections IC and C.
  EXPECT_NE(verdict(test_file("product.zkey"), test_file("product.ptau"), other), "valid");
}

// Swaps alpha and beta in product.ptau (sections 4 and 5, 14 and 15). The result is again a valid
// set of powers.
TEST(VerifyKey, RefusesOtherPowers) {
  Bytes ptau = test_file("product.ptau");
  std::swap_ranges(ptau.begin() + 1064, ptau.begin() + 1064 + 256, ptau.begin() + 1332);
  std::swap_ranges(ptau.begin() + 5145, ptau.begin() + 5145 + 448, ptau.begin() + 5605);
  EXPECT_EQ(verdict(test_file("product.zkey"), ptau),
            "zkey: alpha1 does not match the powers of tau");
  ptau = test_file("product.ptau");
  put(ptau, 80 + 5 * 64, other_g1());  // tau^5 is part of the circuit hash
  EXPECT_EQ(verdict(test_file("product.zkey"), ptau),
            "zkey: the circuit hash does not match the circuit and the powers of tau");
}

// Names are the only bytes that no hash covers.
TEST(VerifyKey, RefusesAnyChangeOfTheContributions) {
  const Bytes file = test_file("product.zkey");
  Bytes changed = file;
  for (std::size_t i = at::kContributions; i < file.size(); i += 7) {
    const std::size_t in_first = i - at::kFirst, in_second = in_first - at::kFirstBytes;
    const auto is_name = [](std::size_t place, std::size_t size) {
      return place >= at::kName && place < at::kName + size;
    };
    if (is_name(in_first, 3) || is_name(in_second, 4)) continue;
    changed[i] = file[i] ^ 1;
    EXPECT_FALSE(verify_contributions(changed, {}).ok()) << i;
    changed[i] = file[i];
  }
}

TEST(VerifyKey, IsCancelled) {
  std::stop_source source;
  source.request_stop();
  const auto result = verify_contributions(test_file("product.zkey"), source.get_token());
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error().code, base::ErrorCode::cancelled);
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup::verify_key_test
