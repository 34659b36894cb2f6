#pragma once

#include "prover/systems/groth16/system/batch_verifier.h"
#include "prover/verifier.h"

namespace zkp::prover {

class Groth16Verifier final : public Verifier {
 public:
  // REQUIRES: random, kernels and counters outlive this.
  Groth16Verifier(groth16::PreparedVerifyingKey key, base::Random& random,
                  const backend::Kernels& kernels, BatchVerifier::Counters& counters)
      : verifier_(std::move(key), random, kernels, counters) {}

  base::Result<statement::Proof> verify(const statement::Proof& proof) const override;
  [[nodiscard]] std::string solidity_contract() const override;

 private:
  struct Claim {
    groth16::Proof proof;
    std::vector<field::Fr> public_signals;
  };
  [[nodiscard]] base::Result<Claim> read(const statement::Proof& proof) const;

  mutable BatchVerifier verifier_;
};

}  // namespace zkp::prover
