#pragma once

#include "base/result.h"
#include "statement/statement.h"

namespace zkp::prover::systems {

// Verifies proofs of one circuit. It is immutable and thread-safe.
class Verifier {
 public:
  virtual ~Verifier() = default;

  // Verifies a proof, and returns it in the formatting of snarkjs. This takes about a millisecond.
  // Proofs that several threads pass at the same time may be verified as one batch. The errors are:
  //   invalid_argument     The JSON is malformed. Pointers begin with /proof or /public_signals.
  //   failed_precondition  The proof is invalid, and the message says why.
  virtual base::Result<statement::JsonProof> verify(const statement::JsonProof& proof) const = 0;
};

}  // namespace zkp::prover::systems
