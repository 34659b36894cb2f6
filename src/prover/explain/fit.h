#pragma once

#include "base/result.h"
#include "prover/circuit/constraint_system.h"
#include "prover/explain/names.h"
#include "prover/witness/circom/inputs.h"
#include "prover/witness/machine/image.h"

// Checks that files come from one run of circom. With others, an explanation would have wrong names.
// Errors have the reason `mismatch`, and their subject is the first parameter.
namespace zkp::prover::explain {

// circom 0.5 gives removed signals numbers beyond the last wire. These two take them away.
base::Status fit_symbols(std::span<formats::Symbol> symbols, const witness::Image& program);
base::Status fit_symbols(std::span<formats::Symbol> symbols,
                         const circuit::ConstraintSystem& system);

base::Status check_fit(const circuit::ConstraintSystem& system, const witness::Image& program);

// Returns the inputs that have no value, such as "path[1].x" or "key", without "main.". An array is named
// once. The result is empty unless the program has the hash of each name, so any symbols are accepted.
std::vector<std::string_view> name_missing_inputs(Symbols symbols, const witness::Image& program,
                                                  const witness::Inputs& inputs);

}  // namespace zkp::prover::explain
