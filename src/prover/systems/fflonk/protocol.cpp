#include "prover/systems/fflonk/protocol.h"

#include <algorithm>

#include "prover/systems/plonkish/transcript.h"

namespace zkp::prover::systems::fflonk::inline ZKP_CURVE {

using plonkish::challenge;

plonkish::FixedCoefficients c0_of(const plonkish::FixedCoefficients& fixed) {
  plonkish::FixedCoefficients parts;
  std::ranges::transform(kC0Order, parts.begin(), [&](Fixed part) { return fixed[part]; });
  return parts;
}

void FflonkChallenges::after_c1(const VerifierKey& key, std::span<const Fr> public_signals,
                                const ProofParts& proof) {
  copies.beta = challenge(key.commitments[0], public_signals, proof.commitments[kC1]);
  copies.gamma = challenge(copies.beta);
}

// The challenge xi is a 24th power, so that each Z_i has all its roots in Fr.
void FflonkChallenges::after_c2(const GateTable& table, const ProofParts& proof) {
  seed = challenge(copies.gamma, proof.commitments[kC2]);
  xi = seed.power(24);
  next_xi = xi * table.root();
}

void FflonkChallenges::after_values(const ProofParts& proof) {
  alpha = challenge(seed, std::span(proof.values).first(kHint));
}

void FflonkChallenges::after_w1(const ProofParts& proof) {
  y = challenge(alpha, proof.commitments[kW1]);
}

std::array<Fr, 3> FflonkChallenges::divisors_at_y() const {
  return {y.power(8) - xi, y.power(4) - xi, (y.power(3) - xi) * (y.power(3) - next_xi)};
}

OpeningFactors opening_at_y(const FflonkChallenges& challenges) {
  const auto [z0, z1, z2] = challenges.divisors_at_y();
  const Fr& alpha = challenges.alpha;
  return {.c1 = alpha * z0 * z1.inverse(), .c2 = alpha.squared() * z0 * z2.inverse(), .f = -z0};
}

// The hint is the inverse of the product of everything that snarkjs' contract divides by: xi^n - 1,
// the table's Lagrange denominators, Z1(y), Z2(y), and Z_i'(h) (y - h) for each root h of each Z_i.
// Over the roots of one Z_i, the latter multiply to Z_i(y) times
//   -8^8 xi^7,   -4^4 xi^3,   -3^6 xi^4 w^2 (xi - xi w)^6.
Fr hint_of(const GateTable& table, const plonkish::TableAt& at_xi,
           const FflonkChallenges& challenges) {
  constexpr std::uint64_t kFactor = (std::uint64_t{1} << 32) * 729;
  const auto [z0, z1, z2] = challenges.divisors_at_y();
  const Fr& xi = challenges.xi;
  const Fr derivatives = -Fr::from_u64(kFactor) * xi.power(14) * table.root().squared() *
                         (xi - challenges.next_xi).power(6);
  return (at_xi.vanishing * at_xi.denominators * z0 * (z1 * z2).squared() * derivatives).inverse();
}

}  // namespace zkp::prover::systems::fflonk::inline ZKP_CURVE
