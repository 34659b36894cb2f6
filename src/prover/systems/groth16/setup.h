#pragma once

#include "prover/job/job.h"
#include "prover/systems/groth16/keys.h"

namespace zkp::prover::groth16 {

// Generates a key for development. It is not trustworthy, because whoever runs this could keep the
// trapdoor (tau, alpha, beta, delta) and forge proofs. This function wipes the trapdoor. gamma is
// the generator, as in all keys of snarkjs.
// Errors: invalid_argument if the system is malformed, or has 2^27 or more constraints and public
// signals; cancelled.
base::Result<ProvingKey> setup(const circuit::ConstraintSystem& system, const Job& options);

// log2 of domain_size(), see ProvingKey. Error: invalid_argument if the field has no such domain.
base::Result<std::uint32_t> domain_log_of(std::uint64_t constraint_count,
                                          std::uint32_t public_count);
base::Result<std::uint32_t> domain_log_of(const circuit::ConstraintSystem& system);

}  // namespace zkp::prover::groth16
