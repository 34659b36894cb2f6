#include "prover/curve/frobenius.h"

#include "prover/field/fq12.h"

// This file implements the twist of BN254 and its endomorphism in curve/frobenius.h.
namespace zkp::prover::curve::inline ZKP_CURVE {

// The twist is of type D: its b is the curve's b divided by xi.
Fq2 G2Params::b() {
  static const Fq2 kB = Fq2::one().times_non_residue().inverse() * G1Params::b();
  return kB;
}

// The point (x, y) of the twist corresponds to (x w^2, y w^3) on the curve over Fq12.
G2Affine frobenius(const G2Affine& p) {
  return {p.x.conjugate() * field::frobenius_factor(2),
          p.y.conjugate() * field::frobenius_factor(3)};
}

G2 frobenius(const G2& p) {
  return {p.x.conjugate() * field::frobenius_factor(2),
          p.y.conjugate() * field::frobenius_factor(3), p.z.conjugate()};
}

}  // namespace zkp::prover::curve::inline ZKP_CURVE
