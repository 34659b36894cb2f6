#pragma once

#include <cstdint>

#include "prover/tools/key_setup.h"
#include "prover/tools/trusted_setup/groth16/column_sums.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// The size of the pieces that a setup works in. The key does not depend on it.
struct SetupPieces {
  // Returns pieces with which a program such as zkp stays within this memory, on the threads of the
  // calling TBB arena. REQUIRES: memory_bytes >= kMinSetupMemoryBytes.
  static SetupPieces within(std::uint64_t memory_bytes);

  // The memory for points of the key. A longer list takes several passes over the constraints.
  std::size_t sums_bytes;
  SumTasks tasks;
};

// Writes the first key of a ceremony with the same bytes as `snarkjs groth16 setup`, and returns
// the circuit hash. The key's delta is the generator, so it is secure only after a contribution.
// The .ptau must be large enough, and prepared for phase 2. Threads and errors are as for KeySetup.
base::Result<TranscriptHash> write_first_key(const SetupFiles& files, const SetupPieces& pieces,
                                             const base::Append& out, const Job& job);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
