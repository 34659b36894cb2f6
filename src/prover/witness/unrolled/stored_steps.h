#pragma once

#include <memory>

#include "base/arrays.h"
#include "prover/witness/unrolled/steps.h"

// Unrolled programs in caches.
namespace zkp::prover::witness {

void write_steps(const Steps& steps, base::ArrayWriter& out);

// Null unless the next arrays are valid steps of this version of the code.
std::shared_ptr<const Steps> read_steps(base::ArrayReader& in);

}  // namespace zkp::prover::witness
