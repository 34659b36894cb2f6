#pragma once

#include <stop_token>

#include "prover/curve/msm_buffers.h"

namespace zkp::prover::curve {

// Entries of one task: enough for full batches, and their points fit into the L2 cache.
inline constexpr std::size_t kMaxGroupEntries = 16384;

struct FillOptions {
  MsmBuffers& buffers;
  const std::stop_token& stop;
  bool empty;  // all buckets are infinity
  std::size_t group_entries = kMaxGroupEntries;
};

// Adds the points of the sorted entries to their buckets, on the threads of the calling tbb arena.
// Meanwhile the calling thread begins no other work, so the arguments may be in its buffers. After a
// stop request the buckets are undefined.
template <class Params>
void fill_buckets(std::span<AffinePoint<Params>> buckets, const SortedEntries& sorted,
                  std::span<const AffinePoint<Params>> points, const FillOptions& options);

}  // namespace zkp::prover::curve
