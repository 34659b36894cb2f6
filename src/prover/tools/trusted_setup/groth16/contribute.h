#pragma once

#include <filesystem>

#include "base/os/new_file.h"
#include "prover/tools/key_setup.h"
#include "prover/tools/trusted_setup/groth16/key_contributions.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Adds a contribution to the key and writes the result to `out`. It multiplies delta by a secret,
// and divides C and H by it. The secret is drawn from `generator`, and wiped afterwards. For a
// beacon, the result matches snarkjs' file byte for byte. The points are checked to be in their
// subgroup first, because multiplying other points would leak information about the secret. Fails
// with failed_precondition if delta does not match the last contribution. Uses the calling TBB
// arena.
base::Result<ContributionHashes> contribute(base::ByteView zkey, math::ChaCha& generator,
                                            const ContributionInfo& parameters,
                                            const base::Append& out, const Job& job);
// Writes the same into a file, which is replaced only when the key is complete.
base::Result<ContributionHashes> contribute(base::ByteView zkey, math::ChaCha& generator,
                                            const ContributionInfo& parameters,
                                            const std::filesystem::path& out, const Job& job);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
