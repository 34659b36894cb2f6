#pragma once

#include "prover/systems/groth16/setup.h"

namespace zkp::prover::groth16 {

// The parts of a proving key that depend only on the constraint system: the counts, and the
// matrices A and B with the extra rows for the public signals.
// All points are empty. Error: invalid_argument if the system is malformed or too large for the
// field.
base::Result<ProvingKey> key_without_points(const circuit::ConstraintSystem& system);

}  // namespace zkp::prover::groth16
