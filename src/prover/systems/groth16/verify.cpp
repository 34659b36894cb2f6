#include "prover/systems/groth16/verify.h"

#include <array>

#include <fmt/format.h>

#include "prover/circom/formats/points.h"
#include "prover/math/msm/msm.h"
#include "prover/math/pairing/final_exponentiation.h"
#include "prover/math/pairing/pairing.h"
#include "prover/math/points/short_scalar.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using math::G1;

// Returns why a point is invalid, or nullptr, without checking the subgroup.
template <class Point>
const char* fault_on_curve(const Point& point) {
  if (point.is_infinity()) return "is infinity";
  if (point.is_on_curve()) return nullptr;
  return circom::has_swapped_parts(point) ? circom::kSwappedParts : "is not on its curve";
}

// Returns why a point is invalid, or nullptr.
template <class Point>
const char* fault_of(const Point& point) {
  if (const char* fault = fault_on_curve(point)) return fault;
  if (!math::is_in_subgroup(point)) return "is not in its group";
  return nullptr;
}

std::string fault_in_proof(const char* name, const char* what) {
  return fmt::format("point {} of the proof {}", name, what);
}

// Returns why the input is malformed, or an empty string. The Miller loop checks that B is in G2.
std::string fault_of(const VerifyingKey& key, std::span<const Fr> public_signals,
                     const Proof& proof) {
  if (key.ic.empty()) return "the verifying key has no points for public signals";
  if (public_signals.size() + 1 != key.ic.size()) {
    return fmt::format("{} public signals came, the circuit has {}", public_signals.size(),
                       key.public_count());
  }
  if (const char* what = fault_of(proof.a)) return fault_in_proof("A", what);
  if (const char* what = fault_on_curve(proof.b)) return fault_in_proof("B", what);
  if (const char* what = fault_of(proof.c)) return fault_in_proof("C", what);
  return {};
}

// The pairing equation holds if the final exponentiation of the loop's value is `want`.
Verdict verdict_of(const math::MillerLoop& loop, const math::Fq12& want) {
  if (!loop.g2_in_subgroup) return {false, "point B of the proof is not in its group"};
  if (math::final_exponentiation(loop.value) != want) {
    return {false, "the pairing equation does not hold"};
  }
  return {true, {}};
}

G1 msm(std::span<const G1Affine> points, std::span<const Fr> factors) {
  std::vector<math::Uint256> scalars;
  scalars.reserve(factors.size());
  for (const Fr& factor : factors) scalars.push_back(factor.to_standard());
  return *math::msm(points, scalars, math::portable_kernels());
}

}  // namespace

Verdict verify(const VerifyingKey& key, std::span<const Fr> public_signals, const Proof& proof) {
  if (std::string fault = fault_of(key, public_signals, proof); !fault.empty()) {
    return {false, std::move(fault)};
  }
  const G1 signals = msm(std::span(key.ic).subspan(1), public_signals) + key.ic[0];
  const std::array<math::PointPair, 4> pairs = {{{-proof.a, proof.b},
                                                 {key.alpha1, key.beta2},
                                                 {signals.to_affine(), key.gamma2},
                                                 {proof.c, key.delta2}}};
  return verdict_of(math::miller_loop(pairs), math::Fq12::one());
}

PrecomputedVerifyingKey::PrecomputedVerifyingKey(VerifyingKey verifying_key)
    : key(std::move(verifying_key)),
      alpha_beta(math::pairing_product(std::array{math::PointPair{key.alpha1, key.beta2}})),
      beta2(math::precompute(key.beta2)),
      gamma2(math::precompute(key.gamma2)),
      delta2(math::precompute(key.delta2)),
      alpha1({&key.alpha1, 1}),
      ic(key.ic) {}

Verdict verify(const PrecomputedVerifyingKey& key, std::span<const Fr> public_signals,
               const Proof& proof) {
  if (std::string fault = fault_of(key.key, public_signals, proof); !fault.empty()) {
    return {false, std::move(fault)};
  }
  std::vector<Fr> factors = {Fr::one()};
  factors.insert(factors.end(), public_signals.begin(), public_signals.end());
  const std::array<math::PointPair, 1> pairs = {{{proof.a, proof.b}}};
  const std::array<math::PrecomputedPair, 2> precomputed = {
      {{-key.ic(factors), &key.gamma2}, {-G1::from_affine(proof.c), &key.delta2}}};
  return verdict_of(math::miller_loop(pairs, precomputed), key.alpha_beta);
}

// Raises each pairing equation to a random power z and multiplies them all. Three of the four pairs
// of an equation have the same G2 point in all proofs, so their G1 points are added first.
bool verify_batch(const PrecomputedVerifyingKey& key, std::span<const ProofWithSignals> batch,
                  base::Random& random, const math::Kernels& kernels) {
  if (batch.empty()) return true;
  std::vector<G1Affine> a, c;
  std::vector<math::ShortScalar> z;
  std::vector<Fr> ic_factors(key.key.ic.size());
  for (const ProofWithSignals& entry : batch) {
    const Proof& proof = *entry.proof;
    if (!fault_of(key.key, entry.public_signals, proof).empty()) return false;
    z.push_back(math::ShortScalar::random(random));
    a.push_back(proof.a);
    c.push_back(proof.c);
    const Fr factor = z.back().value();
    ic_factors[0] += factor;
    for (std::size_t i = 1; i < ic_factors.size(); ++i) {
      ic_factors[i] += factor * entry.public_signals[i - 1];
    }
  }
  const std::vector<G1Affine> multiples =
      math::to_affine_batch<math::G1Params>(math::multiply_batch(a, z, kernels));
  G1 c_sum = G1::infinity();
  for (const G1& multiple : math::multiply_batch(c, z, kernels)) c_sum = c_sum + multiple;
  std::vector<math::PointPair> pairs;
  for (const ProofWithSignals& entry : batch) {
    pairs.push_back({multiples[pairs.size()], entry.proof->b});
  }
  const std::array<math::PrecomputedPair, 3> precomputed = {
      {{-key.alpha1({&ic_factors[0], 1}), &key.beta2},
       {-key.ic(ic_factors), &key.gamma2},
       {-c_sum, &key.delta2}}};
  math::MillerLoop loop = math::miller_loop_of_many(pairs, kernels);
  loop.value = loop.value * math::miller_loop({}, precomputed).value;
  return verdict_of(loop, math::Fq12::one()).valid;
}

std::string find_invalid_point(const Proof& proof) {
  if (const char* what = fault_of(proof.a)) return fault_in_proof("A", what);
  if (const char* what = fault_of(proof.b)) return fault_in_proof("B", what);
  if (const char* what = fault_of(proof.c)) return fault_in_proof("C", what);
  return {};
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
