#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "prover/circom/constraints/constraint_system.h"
#include "statement/catalogue_entry.h"
#include "statement/shape.h"

// The built-in circuits, which exist only for BN254. Each entry of the catalogue is a family of
// circuits. A shape, such as a tree's depth, selects one circuit, which has its own keys.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// A named input: one value or a list. Values are numbers or text.
struct NamedInput {
  std::string name;
  std::vector<std::string> values;
  bool is_list = false;
  friend bool operator==(const NamedInput&, const NamedInput&) = default;
};

// The inputs of a request, in positional or named form. Each value is the text that the client
// sent, or the digits of a JSON number.
struct Inputs {
  bool named = false;
  std::vector<std::string> public_inputs, private_inputs;  // The inputs in positional form.
  std::vector<NamedInput> inputs;                          // The inputs in named form.
  friend bool operator==(const Inputs&, const Inputs&) = default;
};

using statement::CatalogueEntry;
using statement::InputField;
using statement::Shape;

std::span<const CatalogueEntry> catalogue();
const CatalogueEntry* find_entry(std::string_view name);

// The maximum number of leaves of a Merkle tree, and of inputs of the family `test`.
inline constexpr std::size_t kMaxLeaves = 1024;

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

// Converts text to a field element. Fails with invalid_argument for a decimal or 0x-hexadecimal
// number that is not less than r, and for other spellings of numbers. Any other text is hashed: the
// result is the first 31 bytes of its SHA-256 digest, read as a big-endian number.
base::Result<prover::math::Fr> field_element_of_text(std::string_view text);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
