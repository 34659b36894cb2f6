#pragma once

#include "base/os/new_file.h"
#include "prover/tools/trusted_setup/pieces.h"
#include "prover/tools/trusted_setup/powers_contributions.h"

// The ways to contribute to powers of tau. Secrets are drawn from a generator, never leave the
// memory, and are wiped. Points are first checked to be in their subgroup, because multiplying
// others would leak information about the secrets. tools/powers_of_tau.h describes threads and
// errors.
namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// Writes the .ptau with one more contribution to the empty file `out`, and returns that
// contribution. For a beacon, the result matches snarkjs' file byte for byte.
// REQUIRES: check_parameters(parameters) succeeds.
base::Result<PowersContribution> contribute(base::ByteView ptau, math::ChaCha& generator,
                                            const ContributionInfo& parameters, base::NewFile& out,
                                            const Job& job, const Pieces& pieces = {});

// Writes the response to a challenge (exchange.h).
base::Result<ResponseHashes> respond(base::ByteView challenge, math::ChaCha& generator,
                                     const base::Append& out, const Job& job,
                                     const Pieces& pieces = {});

// Works like contribute() for the contribution in a response. The result matches snarkjs' file.
base::Result<PowersContribution> import_response(const Import& import, base::NewFile& out,
                                                 const Job& job, const Pieces& pieces = {});

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
