#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "prover/field/field.h"
#include "prover/values/witness.h"

namespace zkp::prover::witness {

// Parses circom's input.json: an object with the name and value of each signal. A value is an
// integer (field/integer.h), a boolean, a (nested) list of values, or a bus: an object of its
// fields. Each field becomes an input, with a name such as "tiles[0].size". Integers of any size are
// exact, and are reduced mod r.
// invalid_argument with line and column for invalid JSON; otherwise with a JSON pointer for each
// wrong value and repeated name. `warnings` gets the first values that may not be what their author
// meant. Neither contain values.
base::Result<Inputs> read_inputs_json(std::string_view text,
                                      std::vector<base::ErrorDetail>* warnings = nullptr);

}  // namespace zkp::prover::witness
