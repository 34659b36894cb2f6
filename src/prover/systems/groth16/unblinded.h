#pragma once

#include "prover/systems/groth16/prove.h"

namespace zkp::prover::groth16 {

// What the values that are proved are.
enum class Values : std::uint8_t {
  witness,  // if they do not satisfy the circuit, the result only has to be no valid proof
  share,    // any vector: the result is that of the key's own points
};

// Weights for the progress, relative to a point of an MSM in G1. Measured.
inline constexpr double kG2Work = 3;
inline constexpr double kNttWork = 0.5;
inline double work_of_proof(const ProvingKeyHeader& key) {
  return key.wire_count * (2 + kG2Work) + static_cast<double>(key.domain_size()) * (1 + kNttWork);
}

// Whether A, B and C are computed at the same time. Each is parallel in itself, and for a large key
// that keeps a few threads busy. One after the other, they need less memory.
constexpr bool parts_overlap(std::uint64_t domain_size, std::size_t threads) {
  return domain_size < (1U << 16) || threads > 4;
}

// The MSMs of a proof, with options.prepared where that is possible and faster. Runs on
// the threads of the calling tbb arena. Errors: cancelled; data_loss, see quotient.h.
// REQUIRES: a value below r for each wire.
base::Result<base::Secret<Unblinded>> unblinded_proof(const ProvingKeyView& key,
                                                      const circuit::Witness& values, Values kind,
                                                      const ProveOptions& options,
                                                      ProveTimings& timings);

}  // namespace zkp::prover::groth16
