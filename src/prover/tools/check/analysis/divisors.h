#pragma once

#include "prover/tools/check/analysis/agenda.h"
#include "prover/tools/check/analysis/effort.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// Returns the factor of `wire` in a row that is linear in it: the row is divisor * wire = the rest.
// Returns nothing if both factors of the row have the wire.
std::optional<Combination> divisor_of(const RowTerms& row, Wire wire);

// Tries to prove that the divisor in a row is 0 in no witness. It takes the rows nearby as
// polynomials, adds divisor = 0, and reduces them by each other until one has no root in the field.
// That proves the addition on a complete Edwards curve, such as BabyJubJub, from its constraints.
// `reasons` has the row that determines each settled wire, or kNone.
bool is_never_zero(const NormalCircuit& circuit, const Agenda& agenda, std::span<const Row> reasons,
                   Row row, Terms divisor, WorkMeter& effort);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
