#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "prover/math/field/field.h"
#include "statement/catalogue_entry.h"
#include "statement/shape.h"

// The inputs of built-in circuits, and the numbers that their texts stand for.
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

// The maximum number of leaves of a Merkle tree, and of inputs of the family `test`.
inline constexpr std::size_t kMaxLeaves = 1024;

// Converts text to a field element. Fails with invalid_argument for a decimal or 0x-hexadecimal
// number that is not less than r, and for other spellings of numbers. Any other text is hashed: the
// result is the first 31 bytes of its SHA-256 digest, read as a big-endian number.
// If a gateway has already accepted the text, it keeps the meaning that it had then, and is hashed.
base::Result<prover::math::Fr> field_element_of_text(std::string_view text,
                                                     bool is_accepted = false);

// Parses decimal digits, or 0x and hexadecimal digits. A number that needs more than 256 bits gives
// the largest 256-bit number. Any other text gives nothing.
std::optional<prover::math::Uint256> number_of_text(std::string_view text);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
