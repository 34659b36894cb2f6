#pragma once

#include "base/result.h"
#include "statement/statement.h"

namespace zkp::prover {

// Verifies proofs of one circuit. Immutable; any thread.
class Verifier {
 public:
  virtual ~Verifier() = default;

  // Returns the proof in the form in which snarkjs writes it. Blocks for about a millisecond.
  // Proofs that several threads verify at the same time may be verified as one batch.
  //   invalid_argument     the texts are not a proof; pointers begin with /proof or /public_signals
  //   failed_precondition  the proof does not verify: the reason
  virtual base::Result<statement::Proof> verify(const statement::Proof& proof) const = 0;
};

}  // namespace zkp::prover
