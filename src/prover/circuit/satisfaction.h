#pragma once

#include <cstddef>
#include <optional>

#include "prover/circuit/constraint_system.h"

namespace zkp::prover::circuit {

// The first constraint that the witness breaks, if any. Errors: those of check_satisfied() for a system
// and a witness that do not fit.
base::Result<std::optional<std::size_t>> find_unsatisfied(const ConstraintSystem& system,
                                                          const Witness& witness);

// The error of check_satisfied() for this constraint.
base::Error unsatisfied(const ConstraintSystem& system, std::size_t constraint);

}  // namespace zkp::prover::circuit
