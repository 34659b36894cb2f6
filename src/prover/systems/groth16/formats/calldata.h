#pragma once

#include <span>
#include <string>

#include "prover/systems/groth16/keys.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Returns the arguments of the contract's verifyProof(uint[2], uint[2][2], uint[2], uint[n]).
std::string write_solidity_calldata(const Proof& proof, std::span<const math::Fr> public_signals);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
