#include "prover/math/points/endomorphism.h"

// This file implements is_in_subgroup() of points/point.h for BN254, whose G1 has no cofactor.
namespace zkp::prover::math::inline ZKP_CURVE {

bool is_in_subgroup(const G1Affine& p) { return p.is_on_curve(); }

// P is in G2 if and only if (x + 1) P + psi(x P) + psi^2(x P) = psi^3(2 x P), where x is the
// parameter of the curve and psi is frobenius() (El Housni, Guillevic, Piellard 2022, section 4.3).
// The test is sound for BN254: with psi^2 - t psi + q = 0 for the trace t, the relation becomes
// a + b psi = 0. The norm a^2 + a b t + b^2 q and the order (2 q - r) r of the twist have the
// greatest common divisor r.
bool is_in_subgroup(const G2Affine& p) {
  if (!p.is_on_curve()) return false;
  const G2 multiple = G2::from_affine(p).times({curve_constants::kParameter, 0, 0, 0});
  const G2 once = frobenius(multiple);
  const G2 twice = frobenius(once);
  return multiple + p + once + twice == frobenius(twice.doubled());
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
