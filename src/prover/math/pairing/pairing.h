#pragma once

#include <span>

#include "prover/math/pairing/miller_loop.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Returns the product of the optimal ate pairings e(g1, g2) of all pairs, using one final
// exponentiation. A pair that contains infinity contributes 1.
// REQUIRES: the points are in G1 and G2.
Fq12 pairing_product(std::span<const PointPair> pairs);

// A point before and after its multiplication by an unknown scalar.
template <class Point>
struct Multiplication {
  Point from, to;
};

// Returns whether g1.to = s * g1.from and g2.to = s * g2.from for the same s, by checking that
// e(g1.from, g2.to) = e(g1.to, g2.from). Returns false if any of the four points is infinity.
// REQUIRES: the points are in G1 and G2.
bool same_ratio(const Multiplication<G1Affine>& g1, const Multiplication<G2Affine>& g2);

}  // namespace zkp::prover::math::inline ZKP_CURVE
