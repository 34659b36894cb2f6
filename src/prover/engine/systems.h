#pragma once

#include <span>
#include <string_view>

#include "prover/systems/proof_system.h"

// Finds the proof system of a file. A file that names none of ours goes to Groth16, whose readers
// accept it or say what it is.
namespace zkp::prover::engine {

std::span<const ProofSystem* const> proof_systems();

const ProofSystem& system_of_key(base::ByteView zkey);
// Of a proof or a verification key.
const ProofSystem& system_of_json(std::string_view text);

}  // namespace zkp::prover::engine
