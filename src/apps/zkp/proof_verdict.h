#pragma once

#include <string_view>

#include "prover/systems/proof_verifier.h"

namespace zkp::apps {

// Prints what `verify` of the proof system with this name has found. Only snarkjs' voice prints a
// refusal here. In both voices, the command's error gives the reason.
void say_verdict(std::string_view system, prover::ProofVerdict verdict);

}  // namespace zkp::apps
