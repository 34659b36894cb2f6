#pragma once

#include "prover/systems/groth16/prove.h"

namespace zkp::prover::groth16 {

// What the values that are proved are.
enum class Values : std::uint8_t {
  witness,  // if they do not satisfy the circuit, the result only has to be no valid proof
  share,    // any vector: the result is that of the key's own points
};

// The MSMs of a proof, in parallel, with options.prepared where that is possible and faster. Runs on
// the threads of the calling tbb arena. Errors: cancelled; data_loss, see quotient.h.
// REQUIRES: a value below r for each wire.
base::Result<base::Secret<Unblinded>> unblinded_proof(const ProvingKeyView& key,
                                                      const circuit::Witness& values, Values kind,
                                                      const ProveOptions& options,
                                                      ProveTimings& timings);

}  // namespace zkp::prover::groth16
