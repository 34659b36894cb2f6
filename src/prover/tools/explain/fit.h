#pragma once

#include "base/result.h"
#include "prover/circom/constraints/constraint_system.h"
#include "prover/circom/witness/machine/image.h"
#include "prover/tools/explain/names.h"

// Checks that a .sym, a .wasm and a .r1cs come from the same run of circom. Otherwise, an
// explanation would show wrong names. Errors have the reason `mismatch`, and their subject is the
// file of the first parameter.
namespace zkp::prover::tools::explain::inline ZKP_CURVE {

// fit_symbols() also unsets the wires of removed signals, to which circom 0.5 gives unused numbers.
base::Status fit_symbols(std::span<circom::Symbol> symbols, const circom::witness::Image& program);
base::Status fit_symbols(std::span<circom::Symbol> symbols, const circom::ConstraintSystem& system);

base::Status check_fit(const circom::ConstraintSystem& system,
                       const circom::witness::Image& program);

// Returns the names of the inputs that have no value, such as "path[1].x" or "key", without
// "main.". An array is named once. The symbols need not pass fit_symbols() first: the result is
// empty if one of the names is not an input of the program.
std::vector<std::string_view> name_missing_inputs(Symbols symbols,
                                                  const circom::witness::Image& program,
                                                  const circom::Inputs& inputs);

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
