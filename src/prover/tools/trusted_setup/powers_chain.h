#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "prover/tools/trusted_setup/powers_contributions.h"

// Verifies the chain of contributions to powers of tau.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Returns the error for powers that must not be used, whose code is failed_precondition.
base::Error invalid_powers(std::string_view message);

// Checks that a contribution continues from the one before it, without looking at the file's
// points. Fails with failed_precondition and a message that begins with `who`.
base::Status verify_powers_contribution(const PowersContribution& now,
                                        const PowersContribution& before, const std::string& who,
                                        const Job& job);

// Does the same for all contributions of a ceremony, and also fails if there are none.
base::Status verify_powers_chain(std::span<const PowersContribution> contributions,
                                 std::uint32_t ceremony_power, const Job& job);

// The contributions of a ceremony that is to be continued.
struct PowersHistory {
  // Fails with failed_precondition if the file was truncated. The points of a trusted file's
  // contributions are not checked.
  static base::Result<PowersHistory> read(const circom::PtauLayout& layout,
                                          bool is_trusted = false);

  // Returns what the next contribution continues from.
  [[nodiscard]] PowersContribution last() const {
    return contributions.empty() ? ceremony_start(power) : contributions.back();
  }

  std::uint32_t power;
  std::vector<PowersContribution> contributions;
};

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
