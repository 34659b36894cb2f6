#pragma once

#include <cstddef>
#include <cstdint>

// The files of a ceremony can be much larger than the memory, so they are processed in pieces.
namespace zkp::prover::tools::trusted_setup {

struct Pieces {
  // The maximum size of the points of one piece. An operation has a few arrays of this size.
  std::size_t max_bytes = std::size_t{64} << 20;
  // Whether all inputs are memory-mapped files, whose pages are then released after each piece.
  bool inputs_are_mapped = false;
};

// The number of threads and the size of pieces with which a process stays within a memory limit.
struct MemoryPlan {
  static constexpr std::uint64_t kMinBytes = std::uint64_t{32} << 20;

  // REQUIRES: memory_bytes >= kMinBytes, and cores > 0.
  MemoryPlan(std::uint64_t memory_bytes, unsigned cores);

  unsigned threads;
  std::size_t piece_bytes;
};

}  // namespace zkp::prover::tools::trusted_setup
