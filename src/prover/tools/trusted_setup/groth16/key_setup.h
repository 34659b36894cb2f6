#pragma once

#include "prover/tools/key_setup.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Returns the functions of this folder as the interfaces that commands use.
const KeySetup& key_setup();

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
