#pragma once

#include "base/result.h"
#include "prover/circuit/constraint_system.h"
#include "prover/explain/names.h"
#include "prover/witness/circom/inputs.h"
#include "prover/witness/machine/image.h"

// Checks that a .sym, a .wasm and a .r1cs come from the same run of circom. Otherwise, an
// explanation would show wrong names. Errors have the reason `mismatch`, and their subject is the
// file of the first parameter.
namespace zkp::prover::explain::inline ZKP_CURVE {

// fit_symbols() also clears removed signals' wires, which circom 0.5 numbers beyond the last wire.
base::Status fit_symbols(std::span<formats::Symbol> symbols, const witness::Image& program);
base::Status fit_symbols(std::span<formats::Symbol> symbols,
                         const circuit::ConstraintSystem& system);

base::Status check_fit(const circuit::ConstraintSystem& system, const witness::Image& program);

// Returns the names of the inputs that have no value, such as "path[1].x" or "key", without
// "main.". An array is named once. The symbols need not be checked: the result is empty unless the
// program has the hash of each name.
std::vector<std::string_view> name_missing_inputs(Symbols symbols, const witness::Image& program,
                                                  const witness::Inputs& inputs);

}  // namespace zkp::prover::explain::inline ZKP_CURVE
