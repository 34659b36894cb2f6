#pragma once

#include "prover/systems/groth16/keys.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Returns log2 of ProvingKey::domain_size(), or invalid_argument if there are at least
// 2^27 constraints and public signals together.
base::Result<std::uint32_t> domain_log2_of(std::uint64_t constraint_count,
                                           std::uint32_t public_count);
base::Result<std::uint32_t> domain_log2_of(const circom::ConstraintSystem& system);

// Returns the parts of a proving key that depend only on the constraint system: the counts, and the
// matrices A and B with the extra rows for the public signals. The lists of points stay empty.
// Returns invalid_argument if the system is malformed or too large for the field.
base::Result<ProvingKey> key_without_points(const circom::ConstraintSystem& system);

// Converts a term of the matrix A (0) or B (1) to the form that keys store.
KeyTerm key_term(std::uint32_t matrix, std::size_t row, const circom::Term& term);

// Sorts terms as the prover needs them, on the threads of the calling oneTBB arena.
void sort_by_rows(std::vector<KeyTerm>& terms);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
