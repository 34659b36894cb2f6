#include "prover/systems/plonk/protocol.h"

#include "prover/systems/plonkish/transcript.h"

namespace zkp::prover::systems::plonk::inline ZKP_CURVE {

using plonkish::challenge;

void PlonkChallenges::after_wires(const VerifierKey& key, std::span<const Fr> public_signals,
                                  const ProofParts& proof) {
  const auto& sent = proof.commitments;
  copies.beta = challenge(std::span(key.commitments), public_signals, sent[kA], sent[kB], sent[kC]);
  copies.gamma = challenge(copies.beta);
}

void PlonkChallenges::after_grand_product(const ProofParts& proof) {
  alpha = challenge(copies.beta, copies.gamma, proof.commitments[kZ]);
}

void PlonkChallenges::after_quotient(const ProofParts& proof) {
  xi = challenge(alpha, proof.commitments[kT1], proof.commitments[kT2], proof.commitments[kT3]);
}

void PlonkChallenges::after_values(const ProofParts& proof) {
  v = challenge(xi, std::span(proof.values));
}

// The identity is gates + alpha (z own - z(w X) permuted) + alpha^2 L_0 (z - 1) - (X^n - 1) t = 0.
// Substituting the values of the proof makes it linear in the remaining polynomials.
OpenedPolynomial opening_at_xi(const GateTable& table, std::span<const Fr> public_signals,
                               const ProofParts& proof, const PlonkChallenges& challenges) {
  const auto& [copies, alpha, xi, v] = challenges;
  const auto& values = proof.values;
  const Fr &a = values[kAtA], &b = values[kAtB], &c = values[kAtC];
  const plonkish::TableAt at = table.at(xi, public_signals);
  const Fr xi_n = at.vanishing + Fr::one();
  const Fr start = alpha.squared() * at.first_lagrange;
  const Fr without_s3 = alpha * values[kNextZ] * (a + copies.beta * values[kAtS1] + copies.gamma) *
                        (b + copies.beta * values[kAtS2] + copies.gamma);
  OpenedPolynomial opening{};
  auto& [fixed, committed, value] = opening;
  fixed[kQl] = a;
  fixed[kQr] = b;
  fixed[kQm] = a * b;
  fixed[kQo] = c;
  fixed[kQc] = Fr::one();
  fixed[kS3] = -(without_s3 * copies.beta);
  committed[kZ] = alpha * copies.own<Fr>({a, b, c}, xi, table) + start;
  committed[kT1] = -at.vanishing;
  committed[kT2] = committed[kT1] * xi_n;
  committed[kT3] = committed[kT2] * xi_n;
  value = at.public_sum + start + without_s3 * (c + copies.gamma);

  const std::array opened = {&committed[kA], &committed[kB], &committed[kC], &fixed[kS1],
                             &fixed[kS2]};
  Fr power = v;
  for (std::size_t i = 0; i < opened.size(); ++i, power *= v) {
    *opened[i] = power;
    value += power * values[i];
  }
  return opening;
}

}  // namespace zkp::prover::systems::plonk::inline ZKP_CURVE
