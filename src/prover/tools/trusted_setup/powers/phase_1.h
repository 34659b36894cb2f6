#pragma once

#include "prover/tools/powers_of_tau.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// Returns the functions of this folder as the interface that commands use.
const PowersOfTau& phase_1();

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
