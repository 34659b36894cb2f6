#pragma once

#include "prover/systems/proof_system.h"

// Makes proofs in rapidsnark's format, for its library interface and for the program `prover`.
namespace zkp::bindings {

// Returns Groth16 for this key's curve. Its functions then reject a key of another proof system.
const prover::systems::ProofSystem& groth16_for(base::ByteView zkey);

// Proves a witness (.wtns) with engine::prove(), and returns JSON without white space.
base::Result<statement::JsonProof> compact_proof(const prover::systems::LoadedKey& key,
                                                 base::ByteView wtns, const prover::Job& job);

}  // namespace zkp::bindings
