#pragma once

#include "base/result.h"
#include "prover/witness/wasm/code.h"
#include "prover/witness/wasm/module.h"

namespace zkp::prover::witness {

// Translates a module's functions. circom's field functions become single instructions, if they
// are recognised (see field_functions.h). Otherwise they are translated like the others.
// Errors: invalid_argument for damaged code and for instructions that circom does not use;
// too_large for functions with too many values.
//
// Registers have no types, so some code that is not valid WebAssembly passes. It can do no harm: every
// register and position in the result exists, and memory accesses are checked when they run.
base::Result<Code> translate(const Module& module);

}  // namespace zkp::prover::witness
