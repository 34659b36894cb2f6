#pragma once

#include <filesystem>

#include "base/os/new_file.h"
#include "prover/systems/groth16/ceremony/key_contributions.h"
#include "prover/systems/groth16/setup.h"
#include "prover/tools/key_setup.h"

namespace zkp::prover::ceremony {

// Adds a contribution to the key in `zkey` and writes the result to `out`: multiplies delta by a
// secret, and divides C and H by it.
// The secret is drawn from `generator` (see parameters.h) and wiped afterwards. For a beacon, the
// result equals that of snarkjs byte for byte.
// Checks that the key's points are on their curve and in their subgroup, because multiplying other
// points would leak information about the secret.
// failed_precondition if delta is not that of the last contribution. Uses the threads of the
// calling tbb arena.
base::Result<ContributionHashes> contribute(base::ByteView zkey, ChaCha& generator,
                                            const Parameters& parameters, const base::Append& out,
                                            const Job& options);
// The same into a file, which is replaced when the key is complete.
base::Result<ContributionHashes> contribute(base::ByteView zkey, ChaCha& generator,
                                            const Parameters& parameters,
                                            const std::filesystem::path& out, const Job& options);

}  // namespace zkp::prover::ceremony
