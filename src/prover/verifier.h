#pragma once

#include "base/result.h"
#include "statement/statement.h"

namespace zkp::prover {

// Verifies proofs of one circuit. It is immutable and thread-safe.
class Verifier {
 public:
  virtual ~Verifier() = default;

  // Returns the proof as snarkjs writes it, and blocks for about a millisecond. Proofs that several
  // threads verify at the same time may be verified as one batch. The errors are:
  //   invalid_argument     A text is malformed. Pointers begin with /proof or /public_signals.
  //   failed_precondition  The proof is invalid, and the message says why.
  virtual base::Result<statement::Proof> verify(const statement::Proof& proof) const = 0;
};

}  // namespace zkp::prover
