#pragma once

#include <memory>

#include "base/arrays.h"
#include "prover/circom/witness/unrolled/steps.h"

// Serializes unrolled programs for caches.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

void write_steps(const Steps& steps, base::ArrayWriter& out);

// Returns null unless the next arrays hold valid steps in the current version of the format.
std::shared_ptr<Steps> read_steps(base::ArrayReader& in);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
