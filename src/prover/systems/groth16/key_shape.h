#pragma once

#include "prover/systems/groth16/setup.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Returns the parts of a proving key that depend only on the constraint system: the counts, and the
// matrices A and B with the extra rows for the public signals. The lists of points stay empty.
// Returns invalid_argument if the system is malformed or too large for the field.
base::Result<ProvingKey> key_without_points(const circom::ConstraintSystem& system);

// Converts a term of the matrix A (0) or B (1) to the form that keys store.
KeyTerm key_term(std::uint32_t matrix, std::size_t row, const circom::Term& term);

// Sorts terms as the prover needs them, on the threads of the calling oneTBB arena.
void sort_by_rows(std::vector<KeyTerm>& terms);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
