#pragma once

#include <string>
#include <string_view>

#include "statement/timing.h"

// What the timing of a circuit means on a network.
namespace zkp::statement {

// Queues and the scheduler treat uniform proofs as a proof system of their own, such as
// "groth16+uniform", so that only the workers that can make them get such tasks. No worker announces
// these names itself, because a leader of release 4 would then assign tasks without their timing.
inline constexpr std::string_view kUniformSuffix = "+uniform";

// Returns the name that a worker needs for a circuit. The SQL of both stores has the same rule.
inline std::string needed_system(std::string proof_system, Timing timing) {
  if (timing == Timing::uniform) proof_system += kUniformSuffix;
  return proof_system;
}

// Returns what somebody is told who asks a network for Timing::fastest.
inline std::string fastest_notice_for_network() {
  return std::string(kFastestTimingNotice) +
         ". Every API key of the project sees that time, as prove_ms of each task, and so do the "
         "receivers of webhooks and traces";
}

}  // namespace zkp::statement
