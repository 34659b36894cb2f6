#pragma once

#include <span>
#include <vector>

#include "prover/backend/tables.h"
#include "prover/curve/pairing.h"

namespace zkp::prover::curve {

using field::Line;
using field::MonicLine;

// The line functions of a fixed point of G2, computed once. Each is divided by its constant, so
// that its value at a point (x, y) of G1 is 1 + slope * x / y * w + offset / y * w^3.
struct PreparedG2 {
  std::vector<MonicLine> lines;
};
// REQUIRES: the point is in G2.
PreparedG2 prepare(const G2Affine& point);

struct PreparedPair {
  G1 g1;
  const PreparedG2* g2;
};

struct MillerLoop {
  // Defined only up to factors that final_exponentiation() removes.
  Fq12 value;
  // True if g2 is in G2 for every pair without infinity.
  bool g2_in_subgroup;
};

// The product of the Miller loops of all pairs, which share the squarings. A pair with infinity
// contributes 1. The subgroup check of `pairs` is a by-product. REQUIRES: all points are on their
// curves.
MillerLoop miller_loop(std::span<const PointPair> pairs,
                       std::span<const PreparedPair> prepared = {});

// The same, but faster for many pairs if the backend has a PairingKernel.
MillerLoop miller_loop_of_many(std::span<const PointPair> pairs, const backend::Kernels& kernels);

}  // namespace zkp::prover::curve
