#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <stop_token>

#include "base/result.h"
#include "prover/backend/tables.h"
#include "prover/curve/point.h"

// Multiplications of many points. Variable time. They run on the threads of the calling tbb arena.
// Error: `cancelled` soon after a stop request; the results are then undefined.
// REQUIRES: the points are in their group. They may be infinity, equal or opposite.
namespace zkp::prover::curve {

struct ScaleOptions {
  const backend::Kernels& kernels;
  std::stop_token stop = {};
  // Called by any thread with a number of finished multiplications. May be empty.
  std::function<void(std::size_t)> progress = {};
};

// points[i] = factor * points[i], as in a contribution to a proving key.
base::Status scale(std::span<G1Affine> points, const Fr& factor, const backend::Kernels& kernels,
                   std::stop_token stop = {});

// points[i] = factor_of(i) * points[i]. Any thread may call factor_of().
base::Status scale_each(std::span<G1Affine> points, const std::function<Fr(std::size_t)>& factor_of,
                        const ScaleOptions& options);
base::Status scale_each(std::span<G2Affine> points, const std::function<Fr(std::size_t)>& factor_of,
                        const ScaleOptions& options);

// An entry of a sparse matrix.
struct Multiple {
  std::uint32_t sum, point;
  Fr factor;
};
// sums[m.sum] += m.factor * points[m.point] for each multiple m. The two lists may be the same if
// no index is both a `sum` and a `point`.
base::Status add_multiples(std::span<G1Affine> sums, std::span<const Multiple> multiples,
                           std::span<const G1Affine> points, const ScaleOptions& options);

}  // namespace zkp::prover::curve
