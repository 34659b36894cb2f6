#pragma once

#include <functional>
#include <span>
#include <stop_token>

#include "base/random.h"
#include "base/result.h"
#include "base/unaligned_span.h"
#include "prover/math/kernels/tables.h"
#include "prover/math/points/point.h"

// A multi-scalar multiplication (MSM) computes the sum of scalars[i] * points[i].
namespace zkp::prover::math::inline ZKP_CURVE {

struct MsmBuffers;

struct MsmOptions {
  std::stop_token stop = {};
  // Benchmarks may set the window width, from 2 to 20. With 0, the cost model chooses it.
  std::size_t window_bits = 0;
  MsmBuffers* buffers = nullptr;  // If this is null, the MSM allocates its own buffers.
  // Points are processed in chunks. After each chunk but the last, this receives the chunk's size.
  std::function<void(std::size_t)> progress = {};
  // If this is not empty, scalars[i] multiplies points[indices[i]], and no other points are read.
  std::span<const std::uint32_t> indices = {};
};

// Computes an MSM on the threads of the calling oneTBB arena. The scalars are less than r, in
// standard rather than Montgomery form. The points may be infinity, equal or opposite, and may be
// in a mapped file. Returns `cancelled` within 100 ms of a stop request.
// REQUIRES: each scalar has a point, or an index of one.
base::Result<G1> msm(base::StridedSpan<G1Affine> points, std::span<const Uint256> scalars,
                     const Kernels& kernels, const MsmOptions& options = {});
base::Result<G2> msm(base::StridedSpan<G2Affine> points, std::span<const Uint256> scalars,
                     const Kernels& kernels, const MsmOptions& options = {});

// The window width that the cost model chooses, and its predictions. Benchmarks report these.
struct MsmPlan {
  std::size_t window_bits;
  double additions;
  double cost;  // The total time, in units of one point addition.
};
MsmPlan plan_msm(std::span<const Uint256> scalars, std::size_t window_bits = 0);
// Returns the predicted time of an MSM with this many random scalars, in units of one addition.
double msm_cost(std::size_t count);

// Returns the memory of msm() for this many random scalars, excluding inputs and MsmBuffers.
template <class Params>
std::uint64_t msm_memory_bytes(std::size_t point_count);
// Returns the memory that each thread keeps in MsmBuffers after MSMs of this size in both groups.
std::uint64_t msm_buffer_bytes(std::size_t point_count);

// Returns scalars[i] * base for each i, using a table of multiples of the base. The setup of a key
// needs this. The scalars are in Montgomery form.
base::Result<std::vector<G1Affine>> multiply_fixed_base(const G1Affine& base,
                                                        std::span<const Fr> scalars,
                                                        const Kernels& kernels,
                                                        std::stop_token stop = {});
base::Result<std::vector<G2Affine>> multiply_fixed_base(const G2Affine& base,
                                                        std::span<const Fr> scalars,
                                                        const Kernels& kernels,
                                                        std::stop_token stop = {});

}  // namespace zkp::prover::math::inline ZKP_CURVE
