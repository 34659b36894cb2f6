#pragma once

#include <string>
#include <string_view>

#include "prover/ceremony/powers_contributions.h"

namespace zkp::prover::ceremony {

// The error for powers that must not be used: failed_precondition.
base::Error invalid_powers(std::string_view message);

// Checks that a contribution continues from the one before it. Does not look at the points in the
// file. `who` begins the message of the error, which is failed_precondition.
base::Status verify_powers_contribution(const PowersContribution& now,
                                        const PowersContribution& before, const std::string& who,
                                        const Job& options);

// The same for all contributions of a ceremony. Also an error if there are none.
base::Status verify_powers_chain(std::span<const PowersContribution> contributions,
                                 std::uint32_t ceremony_power, const Job& options);

}  // namespace zkp::prover::ceremony
