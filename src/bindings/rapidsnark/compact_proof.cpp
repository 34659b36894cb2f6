#include "bindings/rapidsnark/compact_proof.h"

#include "bindings/host_boundary.h"
#include "prover/formats/wtns.h"
#include "prover/systems/groth16/formats/zkey.h"

namespace zkp::bindings {

base::Status require_groth16(const prover::LoadedKey& key) {
  ZKP_CHECK(prover::groth16::read_zkey_sizes(key.file()));
  return {};
}

base::Result<statement::Proof> compact_proof(const prover::LoadedKey& key, base::ByteView wtns) {
  ZKP_TRY(const auto options, default_options());
  ZKP_TRY(const auto witness, prover::formats::read_wtns(wtns));
  ZKP_TRY(statement::Proof proof, prover::engine::prove(key, witness, options));
  const auto is_space = [](char letter) { return letter == ' ' || letter == '\n'; };
  std::erase_if(proof.proof_json, is_space);  // No string in a proof contains white space.
  std::erase_if(proof.public_signals_json, is_space);
  return proof;
}

}  // namespace zkp::bindings
