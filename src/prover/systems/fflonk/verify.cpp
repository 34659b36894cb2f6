#include <algorithm>

#include "prover/systems/fflonk/protocol.h"
#include "prover/systems/plonkish/system.h"

// Implements the verifier of FFLONK. protocol.h explains the notation.
namespace zkp::prover::systems::fflonk::inline ZKP_CURVE {
namespace {

template <std::size_t Count>
Fr horner(const std::array<Fr, Count>& coefficients, const Fr& x) {
  Fr value;
  for (std::size_t i = Count; i-- > 0;) value = value * x + coefficients[i];
  return value;
}

// Returns R0(y), R1(y) and R2(y). The proof omits the quotients' values at xi, so they are derived
// from the identities.
std::array<Fr, 3> remainders_at_y(const GateTable& table, const plonkish::TableAt& at,
                                  std::span<const Fr> values, const FflonkChallenges& challenges) {
  const auto& [copies, seed, xi, next_xi, alpha, y] = challenges;
  const auto fixed = [&](Fixed polynomial) { return values[polynomial]; };
  const plonkish::Columns<Fr> wires = {values[kAtA], values[kAtB], values[kAtC]};
  const Fr &z = values[kAtZ], &next_z = values[kNextZ];
  const Fr vanishing_inverse = at.vanishing.inverse();
  const Fr t0 =
      (plonkish::gate_terms(wires, fixed) + fixed(kQc) - at.public_sum) * vanishing_inverse;
  const Fr t1 = (z - Fr::one()) * at.first_lagrange * vanishing_inverse;
  const Fr t2 = (z * copies.own(wires, xi, table) - next_z * copies.permuted(wires, fixed)) *
                vanishing_inverse;

  std::array<Fr, kC0Order.size()> r0;
  std::ranges::transform(kC0Order, r0.begin(), fixed);
  // R2 is linear in X^3 between its remainders by the two factors of Z2.
  const Fr at_xi = horner<3>({z, t1, t2}, y);
  const Fr at_next_xi = horner<3>({next_z, values[kNextT1], values[kNextT2]}, y);
  return {horner(r0, y), horner<4>({wires[0], wires[1], wires[2], t0}, y),
          at_xi + (at_next_xi - at_xi) * (y.power(3) - xi) * (next_xi - xi).inverse()};
}

}  // namespace

// snarkjs ignores the hint outside of contracts. This verifier accepts only what a contract would.
base::Status check_equation(const VerifierKey& key, std::span<const Fr> public_signals,
                            const ProofParts& proof) {
  const auto& sent = proof.commitments;
  FflonkChallenges challenges;
  challenges.after_c1(key, public_signals, proof);
  challenges.after_c2(key.table, proof);
  challenges.after_values(proof);
  challenges.after_w1(proof);
  const plonkish::TableAt at = key.table.at(challenges.xi, public_signals);
  const Fr hint = hint_of(key.table, at, challenges);
  if (hint.is_zero()) return plonkish::wrong_equation();

  const auto [r0, r1, r2] = remainders_at_y(key.table, at, proof.values, challenges);
  const auto [c1, c2, f] = opening_at_y(challenges);
  const plonkish::ScaledPoint product[] = {{key.commitments[0], Fr::one()},
                                           {sent[kC1], c1},
                                           {sent[kC2], c2},
                                           {sent[kW1], f},
                                           {math::g1_generator(), -(r0 + c1 * r1 + c2 * r2)},
                                           {sent[kW2], challenges.y}};
  if (!plonkish::is_tau_times(sent[kW2], sum_of(product), key.tau))
    return plonkish::wrong_equation();
  if (proof.values[kHint] == hint) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     "the statement is true, but contracts would refuse the proof's inv, as in "
                     "proofs of snarkjs 0.6. Prove again with the same key, or set inv to " +
                         hint.to_decimal()};
}

}  // namespace zkp::prover::systems::fflonk::inline ZKP_CURVE
