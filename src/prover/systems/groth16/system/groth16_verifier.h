#pragma once

#include "prover/systems/groth16/system/batch_verifier.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {

// Verifies Groth16 proofs that are given as JSON.
class Groth16Verifier final : public ProofVerifier {
 public:
  Groth16Verifier(VerifyingKey key, const VerifierOptions& options);

  [[nodiscard]] std::size_t public_count() const override { return key_.public_count(); }
  [[nodiscard]] Outcome check(const statement::Proof& texts) const override;

 private:
  const VerifyingKey key_;
  // The precomputed form of the key, unless the verifier is for one proof.
  mutable std::optional<BatchVerifier> batches_;
};

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
