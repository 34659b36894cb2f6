#include "prover/math/points/endomorphism.h"

// This file implements is_in_subgroup() of points/point.h for BLS12-381. The tests are from Scott,
// "A note on group membership tests for G1, G2 and GT on BLS pairing-friendly curves" (ePrint
// 2021/1130). El Housni, Guillevic and Piellard 2022 complete their proofs.
namespace zkp::prover::math::inline ZKP_CURVE {

// P is in G1 if and only if (beta P.x, P.y) = -x^2 P, where x is the parameter of the curve.
bool is_in_subgroup(const G1Affine& p) {
  if (!p.is_on_curve()) return false;
  const G1 multiple = G1::from_affine(p).times({curve_constants::kParameter});
  return (multiple.times({curve_constants::kParameter}) + times_lambda(p)).is_infinity();
}

// P is in G2 if and only if psi(P) = x P, where psi is frobenius().
bool is_in_subgroup(const G2Affine& p) {
  if (!p.is_on_curve()) return false;
  return (G2::from_affine(p).times({curve_constants::kParameter}) + frobenius(p)).is_infinity();
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
