#pragma once

#include <span>

#include "prover/circuit/catalogue/builder.h"
#include "prover/circuit/catalogue/poseidon_parameters.h"

// The Poseidon hash function, compatible with circomlib, as a function and as a gadget.
namespace zkp::prover::circuit {

// Hashes 1 to 16 elements: the first element of the permuted state (0, inputs...).
Fr poseidon_hash(std::span<const Fr> inputs);

// The number of constraints, and of new wires, for one hash: three for each S-box except the first,
// whose input is a constant. 240 for two inputs.
constexpr std::size_t poseidon_constraint_count(std::size_t input_count) {
  return 3 *
         (kPoseidonFullRounds * (input_count + 1) + kPoseidonPartialRounds[input_count - 1] - 1);
}

// Computes the hash as a wire of kind `kind`. If all inputs are constant, the result is a constant
// and needs no constraints.
// REQUIRES: 1 to 16 inputs; not all constant unless `kind` is inner.
Linear poseidon(Builder& builder, std::span<const Linear> inputs, WireKind kind = WireKind::inner);

}  // namespace zkp::prover::circuit
