#pragma once

#include "prover/circom/constraints/incidence.h"
#include "prover/circom/constraints/interval.h"
#include "prover/value_range.h"

// Proves from the constraints that wires hold bits or other bounded numbers. Uniform proofs use the
// small ranges to save work, and `zkp r1cs check` reasons with all of them.
namespace zkp::prover::circom::inline ZKP_CURVE {

// Returns an interval for each wire that holds in every witness which satisfies the system. Nothing
// is guessed. The time is about linear in the number of terms. After a stop request, less is known.
std::vector<FieldInterval> prove_intervals(const ConstraintSystem& system,
                                           const Incidence& incidence,
                                           const std::stop_token& stop = {});

// Returns those of the intervals that are small. REQUIRES: each term names an existing wire.
WireRanges prove_ranges(const ConstraintSystem& system, const std::stop_token& stop = {});

// Intersects each range with the other one for its wire. Missing ranges count as unknown.
void narrow(WireRanges& ranges, const WireRanges& others);

}  // namespace zkp::prover::circom::inline ZKP_CURVE
