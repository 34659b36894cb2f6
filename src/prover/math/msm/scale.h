#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <stop_token>

#include "base/result.h"
#include "prover/math/kernels/tables.h"
#include "prover/math/points/point.h"

// These functions multiply many points on the threads of the calling oneTBB arena. Soon after a
// stop request they return `cancelled`, and the results are then undefined.
// REQUIRES: the points are in G1 or G2. They may be infinity, equal or opposite.
namespace zkp::prover::math::inline ZKP_CURVE {

struct ScaleOptions {
  const Kernels& kernels;
  std::stop_token stop = {};
  // This optional callback receives counts of finished multiplications, on any thread.
  std::function<void(std::size_t)> progress = {};
};

// Sets points[i] = factor_of(i) * points[i], in variable time. `factor_of` must be thread-safe.
base::Status scale_each(std::span<G1Affine> points, const std::function<Fr(std::size_t)>& factor_of,
                        const ScaleOptions& options);
base::Status scale_each(std::span<G2Affine> points, const std::function<Fr(std::size_t)>& factor_of,
                        const ScaleOptions& options);

// These do the same for a contribution, whose factors are secret and whose points and products are
// public. No branch and no address depends on the factors (points/secret_multiplier.h).
base::Status scale_by_secrets(std::span<G1Affine> points,
                              const std::function<Fr(std::size_t)>& factor_of,
                              const ScaleOptions& options);
base::Status scale_by_secrets(std::span<G2Affine> points,
                              const std::function<Fr(std::size_t)>& factor_of,
                              const ScaleOptions& options);
// Calls scale_by_secrets() with one factor for all points.
base::Status scale(std::span<G1Affine> points, const Fr& factor, const Kernels& kernels,
                   std::stop_token stop = {});

// One term of add_multiples(). `sum` and `point` are indices into its `sums` and `points`.
struct Multiple {
  std::uint32_t sum, point;
  Fr factor;
};
// Computes sums[m.sum] += m.factor * points[m.point] for each multiple m. `sums` and `points` may
// be the same array if no index is both a `sum` and a `point`. It runs in variable time.
base::Status add_multiples(std::span<G1Affine> sums, std::span<const Multiple> multiples,
                           std::span<const G1Affine> points, const ScaleOptions& options);

}  // namespace zkp::prover::math::inline ZKP_CURVE
