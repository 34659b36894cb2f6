#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "cluster/catalogue/inputs.h"
#include "prover/circom/constraints/constraint_system.h"

// The built-in circuits, which exist only for BN254. Each entry of the catalogue is a family of
// circuits. A shape, such as a tree's depth, selects one circuit, which has its own keys.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

std::span<const CatalogueEntry> catalogue();
const CatalogueEntry* find_entry(std::string_view name);

// Returns the shape that these inputs need. Validates the number of inputs, their names and their
// ranges, but not whether the statement is true. Fails with not_found for an unknown circuit type,
// or with invalid_argument and up to 100 details, each with a JSON pointer into the request body
// ("/public_inputs/0", "/inputs/leaves/3").
base::Result<Shape> shape_of(std::string_view circuit_type, const Inputs& inputs);

// Fails with not_found for an unknown family, and with invalid_argument if it lacks this shape.
base::Status check_shape(const Shape& shape);

// Builds a shape's constraint system, which is the same on every machine. Fails like check_shape().
base::Result<prover::circom::ConstraintSystem> build(const Shape& shape);

// Returns the size of a shape's witness. This costs as much as solve(), and far less than build().
base::Result<std::size_t> wire_count(const Shape& shape);

// Computes the witness. Fails with failed_precondition if the statement is false, for example
// because a value is out of range. The message says which part is false, but contains no private
// value. REQUIRES: `shape` is the result of shape_of() for these inputs.
base::Result<prover::circom::Witness> solve(const Shape& shape, const Inputs& inputs);

// Returns the public signals of the witness. Takes almost as long as solve(), and fails like it.
base::Result<std::vector<prover::math::Fr>> public_signals_of(const Shape& shape,
                                                              const Inputs& inputs);

// REQUIRES: check_shape() accepts the shape.
std::size_t public_signal_count(const Shape& shape);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
