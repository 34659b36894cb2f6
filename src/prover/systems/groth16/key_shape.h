#pragma once

#include "prover/systems/groth16/setup.h"

namespace zkp::prover::groth16 {

// The parts of a proving key that depend only on the constraint system: the counts, and the
// matrices A and B with the extra rows for the public signals.
// All points are empty. Error: invalid_argument if the system is malformed or too large for the
// field.
base::Result<ProvingKey> key_without_points(const circuit::ConstraintSystem& system);

// A term of the matrix A (0) or B (1), as keys store it.
KeyTerm key_term(std::uint32_t matrix, std::size_t row, const circuit::Term& term);

}  // namespace zkp::prover::groth16
