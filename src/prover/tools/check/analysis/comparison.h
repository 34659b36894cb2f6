#pragma once

#include "prover/tools/check/analysis/circuit.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// Returns the wires of a sum k (b[0] + 2 b[1] + 4 b[2] + ...) of bits in this order, or nothing.
std::vector<Wire> as_binary_number(const NormalCircuit& circuit, Terms terms);

// Tries to prove that the number with these bits, the lowest first, is less than r. It finds
// comparisons like circomlib's AliasCheck: each group of bits gives a summand through a table, and one
// bit of the sum must be 0. The tables and the sum are read from the constraints, and are evaluated
// for each way in which a number can exceed r - 1.
bool is_less_than_modulus(const NormalCircuit& circuit, std::span<const Wire> bits);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
