#pragma once

#include <array>

#include "prover/math/points/point.h"

// The endomorphism (x, y) -> (beta * x, y) multiplies a point of G1 by lambda (Gallant, Lambert,
// Vanstone 2001, "GLV"). Splitting a scalar accordingly halves the doublings of a multiplication.
// Splitting runs in constant time, and so does times_lambda().
namespace zkp::prover::math::inline ZKP_CURVE {

// Matching cube roots of 1 in Fq and Fr.
inline constexpr Fq kBeta = constant<Fq>(curve_constants::kBeta);
inline constexpr Fr kLambda = constant<Fr>(curve_constants::kLambda);

// On the twist, lambda corresponds to beta^2 instead. REQUIRES: the point is in G1 or G2.
inline G1Affine times_lambda(const G1Affine& p) { return {p.x * kBeta, p.y}; }
inline G2Affine times_lambda(const G2Affine& p) {
  constexpr Fq kOther = kBeta * kBeta;
  return {{p.x.c0 * kOther, p.x.c1 * kOther}, p.y};
}

// An integer between -2^127 and 2^127.
struct HalfScalar {
  Wide magnitude;
  bool negative;
};
struct HalfScalars {
  HalfScalar first, second;
};

// Returns halves with scalar = first + second * lambda. If halves with far fewer than 127 bits
// exist, it finds them. On BN254, the halves of a fourth root of 1 have 64 bits.
// REQUIRES: the scalar is in standard form, and less than r.
HalfScalars split(const Uint256& scalar);
inline HalfScalars split(const Fr& scalar) { return split(scalar.to_standard()); }

// Returns (a, b, c, d) with scalar = a + b * lambda + (c + d * lambda) * q, for the modulus q of
// Fq. In G2, multiplying by q is cheap too (frobenius(); Galbraith, Lin, Scott 2009, "GLS"). Each
// magnitude is below 2^65. On BN254, the parts of a fourth root of 1 have one bit.
std::array<HalfScalar, 4> split_in_four(const Fr& scalar);

// Applies the endomorphism psi of the twist, which untwists, applies the q-power Frobenius map, and
// twists again. For P in G2, psi(P) = q * P.
G2Affine frobenius(const G2Affine& p);
G2 frobenius(const G2& p);

}  // namespace zkp::prover::math::inline ZKP_CURVE
