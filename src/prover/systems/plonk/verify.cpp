#include <vector>

#include "prover/systems/plonk/protocol.h"
#include "prover/systems/plonkish/transcript.h"

namespace zkp::prover::systems::plonk::inline ZKP_CURVE {

// An opening W of p at x satisfies tau W = x W + p - p(x). The challenge u combines both openings.
bool is_valid(const VerifierKey& key, std::span<const Fr> public_signals, const ProofParts& proof) {
  const auto& sent = proof.commitments;
  PlonkChallenges challenges;
  challenges.after_wires(key, public_signals, proof);
  challenges.after_grand_product(proof);
  challenges.after_quotient(proof);
  challenges.after_values(proof);
  const Fr u = plonkish::challenge(sent[kWxi], sent[kWxiw]);

  OpenedPolynomial opening = opening_at_xi(key.table, public_signals, proof, challenges);
  opening.committed[kZ] += u;
  opening.value += u * proof.values[kNextZ];
  std::vector<plonkish::ScaledPoint> product = {
      {math::g1_generator(), -opening.value},
      {sent[kWxi], challenges.xi},
      {sent[kWxiw], u * challenges.xi * key.table.root()}};
  for (std::size_t i = 0; i < kKeyOrder.size(); ++i) {
    product.push_back({key.commitments[i], opening.fixed[kKeyOrder[i]]});
  }
  for (std::size_t i = 0; i < opening.committed.size(); ++i) {
    product.push_back({sent[i], opening.committed[i]});
  }
  const plonkish::ScaledPoint point[] = {{sent[kWxi], Fr::one()}, {sent[kWxiw], u}};
  return plonkish::is_tau_times(sum_of(point), sum_of(product), key.tau);
}

}  // namespace zkp::prover::systems::plonk::inline ZKP_CURVE
