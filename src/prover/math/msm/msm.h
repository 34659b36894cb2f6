#pragma once

#include <functional>
#include <span>
#include <stop_token>

#include "base/random.h"
#include "base/result.h"
#include "base/unaligned_span.h"
#include "prover/math/kernels/tables.h"
#include "prover/math/msm/msm_scalars.h"
#include "prover/math/points/point.h"

// A multi-scalar multiplication (MSM) computes the sum of scalars[i] * points[i].
namespace zkp::prover::math::inline ZKP_CURVE {

struct MsmBuffers;

struct MsmOptions {
  std::stop_token stop = {};
  DigitChoice digits = {};        // Only tests and benchmarks choose these.
  MsmBuffers* buffers = nullptr;  // If this is null, the MSM allocates its own buffers.
  // Points are processed in chunks. After each chunk but the last, this receives the chunk's size.
  std::function<void(std::size_t)> progress = {};
  // If this is not empty, scalars[i] multiplies points[indices[i]], and no other points are read.
  std::span<const std::uint32_t> indices = {};
};

// Computes an MSM on the threads of the calling oneTBB arena. The scalars are less than r, in
// standard rather than Montgomery form. The points may be infinity, equal or opposite, and may be
// in a mapped file. Returns `cancelled` within 100 ms of a stop request.
// If a point is outside G1 or G2, the sum's part outside that group may be wrong, unless all
// scalars are below 2^128.
// REQUIRES: each scalar has a point, or an index of one.
base::Result<G1> msm(base::StridedSpan<G1Affine> points, std::span<const Uint256> scalars,
                     const Kernels& kernels, const MsmOptions& options = {});
base::Result<G2> msm(base::StridedSpan<G2Affine> points, std::span<const Uint256> scalars,
                     const Kernels& kernels, const MsmOptions& options = {});

// The digits that the cost model chooses, and its predictions. Benchmarks report these.
struct MsmPlan {
  DigitChoice digits;
  double additions;
  double cost;  // The total time, in units of one point addition.
};
template <class Affine>
MsmPlan plan_msm(std::span<const Uint256> scalars, DigitChoice digits = {});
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
