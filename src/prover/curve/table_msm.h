#pragma once

#include "prover/curve/msm.h"
#include "prover/curve/scale.h"

// MSMs whose points are always the same, with a table of their multiples (Brickell, Gordon,
// McCurley, Wilson 1992). All windows share one set of buckets, so they can be wider.
namespace zkp::prover::curve {

// Row i has 2^(i * window_bits) times each point, for i < table_rows(window_bits).
template <class Params>
struct PointTable {
  std::span<const AffinePoint<Params>> points;  // row by row
  std::size_t window_bits = 0;
};

inline constexpr std::size_t kMinTableBits = 4, kMaxTableBits = 18;
std::size_t table_rows(std::size_t window_bits);

// The cheapest table for this many random scalars. `cost` compares with msm_cost().
struct TablePlan {
  std::size_t window_bits;
  double cost;
};
TablePlan plan_table(std::size_t count);

// Appends the other rows to the first one. For the progress, each point counts as one
// multiplication. Threads and errors: see scale.h.
template <class Params>
base::Status extend_to_table(std::vector<AffinePoint<Params>>& points, std::size_t window_bits,
                             const ScaleOptions& options);

// As msm() with the first row, which it calls if that is faster: for few or short scalars. Ignores
// options.window_bits. REQUIRES: the table has fewer than 2^31 points, and a column for each scalar.
template <class Params>
base::Result<JacobianPoint<Params>> table_msm(const PointTable<Params>& table,
                                              std::span<const field::Uint256> scalars,
                                              const backend::Kernels& kernels,
                                              const MsmOptions& options = {});

}  // namespace zkp::prover::curve
