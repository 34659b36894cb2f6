#pragma once

#include <span>
#include <string>

#include "prover/systems/groth16/keys.h"

namespace zkp::prover::groth16 {

// A Solidity contract with verifyProof(uint[2], uint[2][2], uint[2], uint[n]),
// and the arguments of a call.
std::string write_solidity_verifier(const VerifyingKey& key);
std::string write_solidity_calldata(const Proof& proof, std::span<const field::Fr> public_signals);

}  // namespace zkp::prover::groth16
