#pragma once

#include <nlohmann/json.hpp>

#include "base/bytes.h"
#include "base/json/wiped.h"
#include "base/secret.h"
#include "prover/circuit/catalogue/catalogue.h"

// The inputs of a request as JSON. Clients send them in this format, and so does the gateway to the
// worker.
namespace zkp::prover::circuit {

// Reads the inputs from a JSON object that parse_json() (json_text.h) returned: either
// "public_inputs" and "private_inputs", or "inputs". Ignores other members. Values are strings or
// integers of any size, which keep their digits.
// invalid_argument with a JSON pointer for each wrong value (only the first ones if there are
// many): both forms or none, fractions, exponents, negative numbers, other types, and nested lists.
base::Result<Inputs> read_inputs(const nlohmann::json& body);

// Writes the same JSON. The result contains private inputs and is wiped on destruction.
// REQUIRES: all texts are UTF-8, and an input that is not a list has exactly one value.
base::SecretBytes write_inputs(const Inputs& inputs);
base::Result<base::Wiped<Inputs>> parse_inputs(base::ByteView bytes);

// Overwrites all values with zeros.
void wipe(Inputs& inputs);

}  // namespace zkp::prover::circuit
