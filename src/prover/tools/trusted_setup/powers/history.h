#pragma once

#include <vector>

#include "prover/tools/trusted_setup/powers_contributions.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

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

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
