#pragma once

#include "prover/systems/proof_system.h"

namespace zkp::bindings {

// Returns Groth16 over the curve of this key. Its readers refuse the keys of other proof systems.
const prover::ProofSystem& groth16_for(base::ByteView zkey);

// rapidsnark's interface and its buffers are for Groth16 alone. invalid_argument.
base::Status require_groth16(const prover::LoadedKey& key);

// A proof from the bytes of a .wtns, in JSON without white space, as rapidsnark writes it.
// Errors: see engine::prove().
base::Result<statement::Proof> compact_proof(const prover::LoadedKey& key, base::ByteView wtns);

}  // namespace zkp::bindings
