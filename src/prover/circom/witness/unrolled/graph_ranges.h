#pragma once

#include "prover/circom/witness/unrolled/unroll.h"
#include "prover/value_range.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// Returns the ranges that an unrolled program's wires have for all inputs that pass its checks.
WireRanges ranges_of_wires(const Unrolled& unrolled);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
