#pragma once

#include <atomic>

#include "base/random.h"
#include "prover/job.h"
#include "prover/math/kernels/kernels.h"
#include "prover/systems/verifier.h"

// The verifier that a proof system makes from a verification key.
namespace zkp::prover::systems {

// The totals of all verifiers that share these counters. `waiting` proofs have no verdict yet.
struct BatchCounters {
  std::atomic<std::size_t> waiting = 0, verified = 0, batches = 0;
};

// REQUIRES: The objects that the options refer to outlive the verifier.
struct VerifierOptions {
  const math::Kernels& kernels;
  base::Random& random;
  // With counters, proofs that arrive together may be verified as one batch.
  BatchCounters* batches = nullptr;
  // A verifier for one proof precomputes nothing, because that would take longer than it saves.
  bool is_for_one_proof = false;
};

enum class ProofVerdict : std::uint8_t {
  valid,
  invalid,
  bad_signals,  // The public signals are not a list of field elements.
  bad_proof,    // The proof is malformed, or one of its points is not on the curve.
  wrong_count,  // The key has another number of public signals.
};

class ProofVerifier : public Verifier {
 public:
  struct Outcome {
    ProofVerdict verdict;
    // The valid proof as snarkjs writes it, or else the error: invalid_argument if a text is
    // malformed, and failed_precondition if the proof is invalid.
    base::Result<statement::JsonProof> result;
  };

  [[nodiscard]] virtual std::size_t public_count() const = 0;
  // Verifies texts of any size. It reads the proof first, and then the public signals.
  [[nodiscard]] virtual Outcome check(const statement::JsonProof& texts) const = 0;
  // Refuses texts that are too large, calls check(), and adds JSON pointers to its errors.
  base::Result<statement::JsonProof> verify(const statement::JsonProof& texts) const final;

 protected:
  // Returns the outcome for a well-formed proof that is invalid for the given reason.
  [[nodiscard]] Outcome refusal(const std::string& reason, bool is_on_curve,
                                std::size_t signal_count) const;
};

}  // namespace zkp::prover::systems
