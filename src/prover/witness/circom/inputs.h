#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/secret.h"
#include "prover/field/field.h"

// The inputs of a circom circuit, and the parser of their JSON format.
namespace zkp::prover::witness {

// The values of one input signal. They are less than r, the modulus of Fr, and in standard (not
// Montgomery) form. Arrays are in row-major order: the last index changes fastest.
struct Input {
  std::string name;
  base::SecretVector<field::Uint256> values;
  // The lengths of the nested lists, outermost first: {2, 3} for [[1, 2, 3], [4, 5, 6]], and none
  // for a single value. Lists of unequal lengths count as one flat list.
  std::vector<std::uint32_t> dimensions = {};
};

// The inputs can be in any order. Their values are wiped on destruction.
using Inputs = std::vector<Input>;

// Parses circom's input.json: an object with the name and value of each signal. A value is an
// integer (field/integer.h), a boolean, a (nested) list of values, or a bus, which is an object of
// fields. Each field becomes an input with a name such as "tiles[0].size". Integers of any size are
// read exactly and reduced modulo r. `warnings` receives the first few values that were reduced or
// may have been rounded.
// Fails with invalid_argument, which has the line and column of invalid JSON, or else a JSON
// pointer for each wrong value and repeated name. Errors and warnings never contain values.
base::Result<Inputs> read_inputs_json(std::string_view text,
                                      std::vector<base::ErrorDetail>* warnings = nullptr);

}  // namespace zkp::prover::witness
