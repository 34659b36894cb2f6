#pragma once

#include <array>

#include "prover/curve/point.h"

// The endomorphism (x, y) -> (beta * x, y) of G1, which is the multiplication by lambda (Gallant,
// Lambert, Vanstone 2001, "GLV").
namespace zkp::prover::curve {

// Matching cube roots of 1 in Fq and Fr.
inline constexpr Fq kBeta = field::constant<Fq>(this_curve::kBeta);
inline constexpr Fr kLambda = field::constant<Fr>(this_curve::kLambda);

// On the twist, the other cube root belongs to lambda. REQUIRES: the point is in its group.
inline G1Affine times_lambda(const G1Affine& p) { return {p.x * kBeta, p.y}; }
inline G2Affine times_lambda(const G2Affine& p) {
  constexpr Fq kOther = kBeta * kBeta;
  return {{p.x.c0 * kOther, p.x.c1 * kOther}, p.y};
}

// An integer between -2^127 and 2^127.
struct HalfScalar {
  field::Wide magnitude;
  bool negative;
};
struct HalfScalars {
  HalfScalar first, second;
};

// scalar = first + second * lambda. If there are short halves, these are the result. Those of a
// fourth root of 1 have 64 bits.
HalfScalars split(const Fr& scalar);

// scalar = a + b * lambda + (c + d * lambda) * q, with |a|, |b|, |c|, |d| < 2^65. For G2, where the
// multiplication by q is cheap too: see frobenius.h (Galbraith, Lin, Scott 2009, "GLS"). A fourth
// root of 1 has parts of one bit.
std::array<HalfScalar, 4> split_in_four(const Fr& scalar);

}  // namespace zkp::prover::curve
