#pragma once

#include <span>

#include "cluster/catalogue/builder.h"
#include "cluster/catalogue/poseidon_parameters.h"

// The Poseidon hash of circomlib, both as a plain function and as a part of a circuit.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Hashes 1 to 16 elements. The hash is the first element of the permuted state (0, inputs...).
math::Fr poseidon_hash(std::span<const math::Fr> inputs);

// Computes the hash as a wire of this kind. If all inputs are constant, the result is a constant
// and needs no constraints.
// REQUIRES: there are 1 to 16 inputs. They are not all constant, unless `kind` is inner.
Linear poseidon(Builder& builder, std::span<const Linear> inputs, WireKind kind = WireKind::inner);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
