#pragma once

#include <cstdint>
#include <string_view>

namespace zkp::apps {

enum class ProofVerdict : std::uint8_t {
  valid,
  invalid,
  bad_signals,  // They are not elements of the field.
  bad_proof,    // Its points or numbers are not in their groups.
  wrong_count,  // The key has another number of public signals.
};

// Prints what `verify` of the proof system with this name has found. Only snarkjs' voice prints a
// refusal here. In both voices, the command's error gives the reason.
void say_verdict(std::string_view system, ProofVerdict verdict);

}  // namespace zkp::apps
