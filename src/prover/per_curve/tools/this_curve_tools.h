#pragma once

#include "prover/tools/curve_tools.h"

// The tools for the curve that this folder is compiled for.
namespace zkp::prover::inline ZKP_CURVE {

const WitnessTools& this_curve_witness_tools();

}  // namespace zkp::prover::inline ZKP_CURVE
