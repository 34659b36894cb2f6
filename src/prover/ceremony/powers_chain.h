#pragma once

#include <string_view>

#include "prover/ceremony/powers_contributions.h"

namespace zkp::prover::ceremony {

// The error for powers that must not be used: failed_precondition.
base::Error invalid_powers(std::string_view message);

// Checks that each contribution continues from the previous one, and the first one from the
// generators. Does not look at the points in the file. failed_precondition if a check fails, or if
// there are no contributions.
base::Status verify_powers_chain(std::span<const PowersContribution> contributions,
                                 const TranscriptHash& first_challenge, const Job& options);

}  // namespace zkp::prover::ceremony
