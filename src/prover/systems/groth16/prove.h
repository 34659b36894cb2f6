#pragma once

#include "prover/systems/groth16/memory.h"
#include "prover/systems/groth16/proof_sums.h"
#include "prover/systems/groth16/setup.h"

// The prover of Groth16 (Groth 2016, section 3.2). A proof takes two steps, between which the runner
// finishes the MSMs. prepared_proof.h and uniform_proof.h have other first steps. The constraints
// are not checked: the proof of a witness that violates them does not verify. The errors are:
//   invalid_argument  the values are not a witness (or a share) of the key's size
//   data_loss         the file of the key has changed since it was read
//   cancelled         the job was stopped
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Says what the values are that a prover multiplies by the points of a key.
enum class Values : std::uint8_t {
  witness,  // If they violate a constraint, the result only has to be an invalid proof.
  share,    // Any vector is allowed, and must give the same result as the key's own points.
};

// The first step gives the runner the MSMs for the points A, B and C, without blinding.
// REQUIRES: the values stay until the runner has finished.
base::Status begin_proof(ProofSums& sums, const circom::Witness& values, Values kind);

// The second step blinds these points. Tests pass `fixed` to compare proofs with known answers.
// REQUIRES: the runner has finished the MSMs.
base::Result<Proof> finish_proof(ProofSums& sums, const circom::Witness& witness,
                                 const Blinding* fixed = nullptr);

// Checks the number of values and their range, and that a witness begins with 1.
base::Status check_values(const ProvingKeyHeader& key, const circom::Witness& values, Values kind);

base::Result<std::vector<Fr>> public_signals_of(const ProvingKeyHeader& key,
                                                const circom::Witness& witness);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
