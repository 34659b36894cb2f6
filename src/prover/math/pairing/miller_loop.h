#pragma once

#include <span>
#include <vector>

#include "prover/math/field/fq12.h"
#include "prover/math/kernels/tables.h"
#include "prover/math/points/point.h"

// The Miller loop is the first step of a pairing; final_exponentiation() is the second.
namespace zkp::prover::math::inline ZKP_CURVE {

struct PointPair {
  G1Affine g1;
  G2Affine g2;
};

// The precomputed line functions of a fixed point of G2. Each is divided by its constant term, so
// its value at a point (x, y) of G1 is the MonicLine with slope * x / y and offset / y.
struct PrecomputedG2 {
  std::vector<MonicLine> lines;
};
// REQUIRES: the point is in G2.
PrecomputedG2 precompute(const G2Affine& point);

struct PrecomputedPair {
  G1 g1;
  const PrecomputedG2* g2;
};

struct MillerLoop {
  // The value is defined only up to factors that final_exponentiation() removes.
  Fq12 value;
  // Whether g2 is in G2 for every pair that does not contain infinity.
  bool g2_in_subgroup;
};

// Returns the product of the Miller loops of all pairs, squaring once for all of them. A pair that
// contains infinity contributes 1. It also finds out whether each g2 of `pairs` is in G2.
// REQUIRES: all points are on their curves.
MillerLoop miller_loop(std::span<const PointPair> pairs,
                       std::span<const PrecomputedPair> precomputed = {},
                       const Kernels& kernels = default_kernels());

// Works like miller_loop(), but is faster for many pairs if the backend has a PairingKernel.
MillerLoop miller_loop_of_many(std::span<const PointPair> pairs, const Kernels& kernels);

}  // namespace zkp::prover::math::inline ZKP_CURVE
