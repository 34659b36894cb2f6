#pragma once

#include "prover/curve/msm.h"
#include "prover/curve/scale.h"

// These functions compute MSMs over fixed points with a table of their multiples (Brickell, Gordon,
// McCurley, Wilson 1992). All windows use one set of buckets, so the windows can be wider.
namespace zkp::prover::curve::inline ZKP_CURVE {

// A table whose row i has 2^(i * window_bits) times each point, for i < table_rows(window_bits).
template <class Params>
struct PointTable {
  std::span<const AffinePoint<Params>> points;  // The table is in row-major order.
  std::size_t window_bits = 0;
};

inline constexpr std::size_t kMinTableBits = 4, kMaxTableBits = 18;  // The range of window_bits.
std::size_t table_rows(std::size_t window_bits);

// The fastest table for `count` random scalars. `cost` is the time of an MSM, in point additions.
struct TablePlan {
  std::size_t window_bits;
  double cost;
};
TablePlan plan_table(std::size_t count);

// Treats `points` as the first row of a table, and appends the other rows, on the threads of the
// calling oneTBB arena. The progress counts add up to one row. A stop request gives `cancelled`.
template <class Params>
base::Status extend_to_table(std::vector<AffinePoint<Params>>& points, std::size_t window_bits,
                             const ScaleOptions& options);

// Returns the same as msm() over the first row, and calls msm() if that is faster, as it is for few
// or short scalars. The table's width takes the place of options.window_bits.
// REQUIRES: the table has fewer than 2^31 points, and one column for each scalar.
template <class Params>
base::Result<JacobianPoint<Params>> table_msm(const PointTable<Params>& table,
                                              std::span<const field::Uint256> scalars,
                                              const backend::Kernels& kernels,
                                              const MsmOptions& options = {});

}  // namespace zkp::prover::curve::inline ZKP_CURVE
