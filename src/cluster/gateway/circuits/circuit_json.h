#pragma once

#include <nlohmann/json.hpp>

#include "cluster/store/store.h"
#include "statement/input_signal.h"

namespace zkp::cluster::gateway {

// Returns the JSON that represents a circuit in the API.
nlohmann::ordered_json circuit_json(const store::Circuit& circuit);

// Returns the JSON Schema (draft 2020-12) of a registered circuit's inputs. It describes lists that
// are nested like the circuit's arrays, although the gateway also accepts other nesting.
nlohmann::ordered_json input_schema(const statement::InputSignals& signals);

}  // namespace zkp::cluster::gateway
