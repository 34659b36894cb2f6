#pragma once

#include "prover/systems/groth16/system/batch_verifier.h"
#include "prover/verifier.h"

namespace zkp::prover::groth16 {

class Groth16Verifier final : public Verifier {
 public:
  Groth16Verifier(PreparedVerifyingKey key, const VerifierOptions& options)
      : verifier_(std::move(key), options) {}

  base::Result<statement::Proof> verify(const statement::Proof& proof) const override;

 private:
  mutable BatchVerifier verifier_;
};

}  // namespace zkp::prover::groth16
