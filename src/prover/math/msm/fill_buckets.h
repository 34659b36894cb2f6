#pragma once

#include <stop_token>

#include "prover/math/msm/msm_buffers.h"

// The parallel step of Pippenger's method that msm() and table_msm() have in common.
namespace zkp::prover::math::inline ZKP_CURVE {

struct FillOptions {
  MsmBuffers& buffers;
  const std::stop_token& stop;
  bool empty;               // All buckets are infinity at the start.
  std::size_t msm_entries;  // The entries of the whole MSM, which decide the size of a task.
};

// Adds the points that entries[start[i]] through entries[start[i + 1] - 1] name to buckets[i], on
// the threads of the calling oneTBB arena. The calling thread starts no other work meanwhile, so
// the arguments may live in its MsmBuffers. After a stop request, the buckets are undefined.
template <class Params>
void fill_buckets(std::span<AffinePoint<Params>> buckets, std::span<const std::uint32_t> start,
                  std::span<const Entry> entries, std::span<const AffinePoint<Params>> points,
                  const FillOptions& options);

}  // namespace zkp::prover::math::inline ZKP_CURVE
