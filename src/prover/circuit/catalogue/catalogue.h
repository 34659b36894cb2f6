#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "prover/circuit/constraint_system.h"
#include "statement/catalogue_entry.h"
#include "statement/shape.h"

// The built-in circuits. Each entry of the catalogue is a family of circuits. A *shape* (number of
// inputs, depth) selects one circuit of the family, which has its own key pair.
namespace zkp::prover::circuit {

// A named input: one value or a list. Values are numbers or text.
struct NamedInput {
  std::string name;
  std::vector<std::string> values;
  bool is_list = false;
  friend bool operator==(const NamedInput&, const NamedInput&) = default;
};

// The inputs of a request, in positional or named form. Values are the text that the client sent,
// for JSON numbers their digits.
struct Inputs {
  bool named = false;
  std::vector<std::string> public_inputs, private_inputs;  // positional form
  std::vector<NamedInput> inputs;                          // named form
  friend bool operator==(const Inputs&, const Inputs&) = default;
};

using statement::CatalogueEntry;
using statement::InputField;
using statement::Shape;

std::span<const CatalogueEntry> catalogue();
const CatalogueEntry* find_entry(std::string_view name);

inline constexpr std::size_t kMaxLeaves = 1024;

// Returns the shape that these inputs need. Checks everything except whether the statement is true:
// the number of inputs, their names, and the range of each number.
// Errors: not_found for an unknown circuit type; invalid_argument with up to 100 details, each with
// a JSON pointer into the request body ("/public_inputs/0", "/inputs/leaves/3").
base::Result<Shape> shape_of(std::string_view circuit_type, const Inputs& inputs);

// invalid_argument if the family does not have this shape, not_found if the family does not exist.
base::Status check_shape(const Shape& shape);

// The constraint system of a shape. It is the same on every machine.
// invalid_argument for an unknown shape.
base::Result<ConstraintSystem> build(const Shape& shape);

// The size of its witness. It takes as long as solve(), which needs far less time and memory than build().
base::Result<std::size_t> wire_count(const Shape& shape);

// Computes the witness. REQUIRES: shape == shape_of(type, inputs).
// failed_precondition if the statement is false, for example because a value is outside its range.
// The message says which part is false, but contains no private value.
base::Result<Witness> solve(const Shape& shape, const Inputs& inputs);

// The public signals of the witness that solve() computes, in order. Takes almost as long as solve(),
// and has the same errors.
base::Result<std::vector<Fr>> public_signals_of(const Shape& shape, const Inputs& inputs);

// The number of public signals. REQUIRES: check_shape(shape).
std::size_t public_signal_count(const Shape& shape);

// Converts text to a field element. Decimal or 0x-hexadecimal numbers must be below r (otherwise
// invalid_argument). Other text is hashed: the first 31 bytes of the SHA-256 digest of its UTF-8
// bytes, read as a big-endian number.
base::Result<Fr> field_element_of_text(std::string_view text);

}  // namespace zkp::prover::circuit
