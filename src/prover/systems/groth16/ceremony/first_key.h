#pragma once

#include <cstdint>
#include <functional>

#include "prover/ceremony/transcript.h"
#include "prover/systems/groth16/ceremony/column_sums.h"
#include "prover/tools/key_setup.h"

namespace zkp::prover::groth16 {

// The size of the pieces that a setup works in. The key does not depend on it.
struct SetupPieces {
  // Pieces with which a program such as zkp stays within this memory, on the threads of the calling
  // tbb arena. REQUIRES: memory_bytes >= kMinSetupMemoryBytes.
  static SetupPieces within(std::uint64_t memory_bytes);

  std::size_t sums_bytes;  // for points of the key. If a list is longer, the rows are read again.
  SumTasks tasks;
};

// Writes the first key of a ceremony: the bytes of `snarkjs groth16 setup`. Its delta is the
// generator, so it is secure only after a contribution. Returns the circuit hash.
// Errors: invalid_argument for a damaged file, whose kind begins the message, or for powers that are
// too few or not prepared; cancelled; those of `out`. Uses the threads of the calling tbb arena.
base::Result<ceremony::TranscriptHash> write_first_key(const SetupFiles& files,
                                                       const SetupPieces& pieces,
                                                       const base::Append& out, const Job& job);

}  // namespace zkp::prover::groth16
