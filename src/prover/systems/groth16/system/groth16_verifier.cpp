#include "prover/systems/groth16/system/groth16_verifier.h"

#include "prover/systems/groth16/formats/json.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {

Groth16Verifier::Groth16Verifier(VerifyingKey key, const VerifierOptions& options)
    : key_(std::move(key)) {
  if (!options.is_for_one_proof) batches_.emplace(PrecomputedVerifyingKey(key_), options);
}

ProofVerifier::Outcome Groth16Verifier::check(const statement::Proof& texts) const {
  const auto proof = read_proof_json(texts.proof_json);
  if (!proof.ok()) return {ProofVerdict::bad_proof, proof.error()};
  const auto signals = read_public_json(texts.public_signals_json);
  if (!signals.ok()) return {ProofVerdict::bad_signals, signals.error()};
  const Verdict verdict =
      batches_ ? batches_->verify(*signals, *proof) : groth16::verify(key_, *signals, *proof);
  if (verdict.valid) {
    return {ProofVerdict::valid,
            statement::Proof{write_proof_json(*proof), write_public_json(*signals)}};
  }
  const auto& [a, b, c] = *proof;
  return refusal(verdict.reason, a.is_on_curve() && b.is_on_curve() && c.is_on_curve(),
                 signals->size());
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
