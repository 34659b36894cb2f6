#pragma once

#include <cstdint>

#include "prover/ceremony/transcript.h"

namespace zkp::prover::ceremony {

inline constexpr std::uint32_t kMaxPower = 28;

// The hash of the initial powers of a ceremony, which are all generators.
// REQUIRES: 1 <= power <= kMaxPower.
TranscriptHash first_challenge(std::uint32_t power);

}  // namespace zkp::prover::ceremony
