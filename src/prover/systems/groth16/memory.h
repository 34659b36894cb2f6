#pragma once

#include "prover/systems/groth16/keys.h"

// Predicts the memory of a proof.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The numbers in the header of a .zkey that determine the memory of a proof.
struct KeySizes {
  std::uint64_t wire_count, public_count, domain_size, coefficient_count;
};
// Returns invalid_argument if the constraint system is too large for the field.
base::Result<KeySizes> key_sizes_of(const circom::ConstraintSystem& system);
// Returns the peak memory of a process that proves on this many threads, including the key.
// REQUIRES: the process has called keep_memory_for_proofs() of base/os/proof_memory.h.
std::uint64_t predicted_memory_bytes(const KeySizes& sizes, std::size_t threads);
// Predictions for workers with an unknown number of threads assume this many. Each further thread
// takes 6 MiB with 2^16 wires, 40 MiB with 2^22 wires, and never more than 150 MiB.
inline constexpr std::size_t kUsualMaxThreads = 16;

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
