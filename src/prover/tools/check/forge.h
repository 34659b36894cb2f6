#pragma once

#include "prover/circom/constraints/constraint_system.h"
#include "prover/tools/witness_tools.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// Implements Constraints::forge(). Changing a few values alone would nearly always break the
// constraints that use them, in a faulty circuit too. So the search adapts all that follows from
// them, as a dishonest prover would.
std::optional<circom::Witness> forge(const circom::ConstraintSystem& system,
                                     const circom::Witness& honest, const Forgery& forgery,
                                     const std::stop_token& stop);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
