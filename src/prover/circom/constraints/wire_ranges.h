#pragma once

#include "prover/circom/constraints/constraint_system.h"
#include "prover/value_range.h"

// Proves from the constraints that wires hold bits or other small numbers.
namespace zkp::prover::circom::inline ZKP_CURVE {

// Returns ranges that hold in every witness which satisfies the system. Nothing is guessed. The time
// is about linear in the number of terms. After a stop request, fewer ranges are known.
// REQUIRES: each term names an existing wire.
WireRanges prove_ranges(const ConstraintSystem& system, const std::stop_token& stop = {});

// Intersects each range with the other one for its wire. Missing ranges count as unknown.
void narrow(WireRanges& ranges, const WireRanges& others);

}  // namespace zkp::prover::circom::inline ZKP_CURVE
