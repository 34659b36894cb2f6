#pragma once

#include "prover/engine/curve.h"

namespace zkp::cluster::proofs {

// Compares the witness of a trial with the circuit's .r1cs. Use implementation_for() to get the
// object for a curve.
class TrialCheck {
 public:
  virtual ~TrialCheck() = default;

  [[nodiscard]] virtual const prover::engine::Curve& curve() const = 0;
  // Reads the file from front to back, and allocates nothing. Errors have the subject `r1cs`.
  // REQUIRES: the circuit's key has proved this witness.
  virtual base::Status check(base::ByteView r1cs, const prover::circom::Witness& witness) const = 0;
};

}  // namespace zkp::cluster::proofs
