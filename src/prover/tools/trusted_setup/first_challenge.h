#pragma once

#include <cstdint>

#include "prover/tools/powers_of_tau.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Returns the hash of the initial powers of a ceremony, which are all generators. REQUIRES: 1 <=
// power <= kMaxPower.
TranscriptHash first_challenge(std::uint32_t power);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
