#pragma once

#include <vector>

#include "prover/ceremony/powers_contributions.h"

namespace zkp::prover::ceremony::powers {

// The contributions of a ceremony that goes on.
struct History {
  // failed_precondition if the file was truncated.
  static base::Result<History> read(const formats::PtauLayout& layout);

  // What the next contribution continues from.
  [[nodiscard]] PowersContribution last() const {
    return contributions.empty() ? ceremony_start(power) : contributions.back();
  }

  std::uint32_t power;
  std::vector<PowersContribution> contributions;
};

}  // namespace zkp::prover::ceremony::powers
