#pragma once

#include "prover/systems/groth16/formats/compact_key.h"
#include "prover/systems/proof_system.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Returns Groth16, with snarkjs' formats for keys and proofs.
const ProofSystem& proof_system();

// Does what ProofSystem::load_key() does in WebAssembly, for a key whose unpacking has begun.
base::Result<std::unique_ptr<const LoadedKey>> load_compact_key(base::ByteView file,
                                                                PointsAhead ahead);

// Implements ProofSystem::find_flaws().
base::Result<Flaws> find_key_flaws(const KeyEvidence& evidence);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
