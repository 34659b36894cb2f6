#pragma once

#include "prover/systems/proof_system.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Returns Groth16, with snarkjs' formats for keys and proofs.
const ProofSystem& proof_system();

// Implements ProofSystem::find_flaws().
base::Result<Flaws> find_key_flaws(const KeyEvidence& evidence);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
