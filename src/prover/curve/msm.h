#pragma once

#include <functional>
#include <span>
#include <stop_token>

#include "base/random.h"
#include "base/result.h"
#include "base/unaligned_span.h"
#include "prover/backend/tables.h"
#include "prover/curve/point.h"

namespace zkp::prover::curve {

struct MsmBuffers;

struct MsmOptions {
  std::stop_token stop = {};
  std::size_t window_bits = 0;    // 2 to 20, for benchmarks; 0: chosen by the cost model
  MsmBuffers* buffers = nullptr;  // to share with others; null: of its own
  // Called with a number of points that were added. Not for the last ones.
  std::function<void(std::size_t)> progress = {};
};

// Multi-scalar multiplication (MSM): the sum of scalars[i] * points[i].
// Scalars are in standard form, not Montgomery form, and less than r. Points may be infinity, equal
// or opposite. They may be in a mapped file.
// Runs on the threads of the calling tbb arena. Error: `cancelled`, less than 100 ms after a stop
// request.
// REQUIRES: points.size() == scalars.size().
base::Result<G1> msm(base::UnalignedSpan<G1Affine> points, std::span<const field::Uint256> scalars,
                     const backend::Kernels& kernels, const MsmOptions& options = {});
base::Result<G2> msm(base::UnalignedSpan<G2Affine> points, std::span<const field::Uint256> scalars,
                     const backend::Kernels& kernels, const MsmOptions& options = {});

// True if all points are in G2; wrong with a probability of at most 2^-130. Much faster than
// is_in_subgroup() for each point.
// REQUIRES: the points are on the twist.
base::Result<bool> all_in_subgroup(std::span<const G2Affine> points, base::Random& random,
                                   const backend::Kernels& kernels, std::stop_token stop = {});

// The window width that the cost model chooses for these scalars, and what it predicts. For
// benchmarks.
struct MsmPlan {
  std::size_t window_bits;
  double additions;  // of points
  double cost;       // the whole time, in additions
};
MsmPlan plan_msm(std::span<const field::Uint256> scalars, std::size_t window_bits = 0);
// The cost for this many random scalars.
double msm_cost(std::size_t count);

// The memory of msm() for this many points with scalars of full length, without the inputs and the
// buffers.
template <class Params>
std::uint64_t msm_memory_bytes(std::size_t point_count);
// The memory of each thread in MsmBuffers, after MSMs of this size in both groups.
std::uint64_t msm_buffer_bytes(std::size_t point_count);

// out[i] = scalars[i] * base, with a table of multiples of the base. For the setup of a key.
// Scalars are in Montgomery form.
base::Result<std::vector<G1Affine>> multiply_fixed_base(const G1Affine& base,
                                                        std::span<const Fr> scalars,
                                                        const backend::Kernels& kernels,
                                                        std::stop_token stop = {});
base::Result<std::vector<G2Affine>> multiply_fixed_base(const G2Affine& base,
                                                        std::span<const Fr> scalars,
                                                        const backend::Kernels& kernels,
                                                        std::stop_token stop = {});

}  // namespace zkp::prover::curve
