#pragma once

#include <string_view>

#include "base/result.h"
#include "prover/circom/witness.h"
#include "prover/math/field/field.h"

// The inputs of a circom circuit, and the parser of their JSON format.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// Parses circom's input.json: an object with the name and value of each signal. A value is an
// integer (field/integer.h), a boolean, a (nested) list of values, or a bus, which is an object of
// fields. Each field becomes an input with a name such as "tiles[0].size". Integers are read
// exactly, and -x means r - x. A magnitude of r or more is an error unless the options reduce it,
// and so is a float whose double is not exactly the integer that its text says.
// Fails with invalid_argument, which has the line and column of invalid JSON, or else a JSON
// pointer for each wrong value and repeated name. Errors and warnings never contain values.
base::Result<Inputs> read_inputs_json(std::string_view text, const InputOptions& options = {});

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
