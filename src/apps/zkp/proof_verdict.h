#pragma once

#include <string_view>

#include "prover/systems/proof_verifier.h"

namespace zkp::apps {

// Prints the verdict of `verify` for the proof system with this name. A refusal is printed only if
// the program runs as `snarkjs`. In either case, the command's error gives the reason.
void say_verdict(std::string_view system, prover::ProofVerdict verdict);

}  // namespace zkp::apps
