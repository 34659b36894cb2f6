#pragma once

#include <nlohmann/json.hpp>

#include "base/bytes.h"
#include "base/json/wiped.h"
#include "base/secret.h"
#include "cluster/catalogue/catalogue.h"

// The JSON format of a request's inputs. Clients and the gateway both send inputs in this format.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Reads the inputs from a result of base::parse_json(). The object has either "public_inputs" and
// "private_inputs", or "inputs". Other members are ignored. Values are strings, or integers of any
// size, which keep their digits. Fails with invalid_argument and JSON pointers to the first wrong
// values: both forms or neither, fractions, exponents, negative numbers, other types, nested lists.
base::Result<Inputs> read_inputs(const nlohmann::json& body);

// Serializes the inputs. The result contains private inputs and is wiped on destruction.
// REQUIRES: all texts are UTF-8, and an input that is not a list has exactly one value.
base::SecretBytes write_inputs(const Inputs& inputs);
base::Result<base::Wiped<Inputs>> parse_inputs(base::ByteView bytes);

// Overwrites all values with zeros.
void wipe(Inputs& inputs);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
