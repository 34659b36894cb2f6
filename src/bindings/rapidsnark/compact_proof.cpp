#include "bindings/rapidsnark/compact_proof.h"

#include "prover/engine/prove.h"
#include "prover/engine/systems.h"
#include "statement/proof_systems.h"

namespace zkp::bindings {

const prover::systems::ProofSystem& groth16_for(base::ByteView zkey) {
  return prover::engine::system_named(prover::engine::curve_of_file(zkey), statement::kGroth16);
}

base::Result<statement::JsonProof> compact_proof(const prover::systems::LoadedKey& key,
                                                 base::ByteView wtns, const prover::Job& job) {
  ZKP_TRY(const auto witness, prover::engine::read_witness(key, wtns));
  ZKP_TRY(statement::JsonProof proof, prover::engine::prove(key, witness, job));
  const auto is_space = [](char letter) { return letter == ' ' || letter == '\n'; };
  std::erase_if(proof.proof_json, is_space);  // No string in a proof contains white space.
  std::erase_if(proof.public_signals_json, is_space);
  return proof;
}

}  // namespace zkp::bindings
