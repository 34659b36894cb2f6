#pragma once

#include "prover/job.h"
#include "prover/tools/trusted_setup/pieces.h"
#include "prover/tools/trusted_setup/powers_contributions.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Checks that a file is the result of a powers-of-tau ceremony:
//   - Each contribution continues from the previous one, the first from the initial challenge, and
//     has valid proofs of knowledge. Beacons are recomputed.
//   - Each point is on its curve and in its subgroup.
//   - The points are powers of the last contribution's tau, alpha and beta, and their Lagrange
//     bases. This uses random linear combinations, which miss a wrong point with a probability
//     below 2^-128.
// Errors: invalid_argument for a damaged file, failed_precondition for a ceremony that must not be
// used, cancelled. Uses the threads of the calling TBB arena.
base::Result<PowersReport> verify_powers(base::ByteView ptau, const Job& job,
                                         const Pieces& pieces = {});

// Checks only that the points of the file are the powers that the last contribution has led to.
// Returns the challenge for the next contributor.
base::Result<TranscriptHash> verify_points(base::ByteView ptau, const circom::PtauLayout& layout,
                                           const PowersContribution& last, const Job& job,
                                           const Pieces& pieces);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
