#pragma once

#include <nlohmann/json.hpp>

#include "statement/input_signal.h"

namespace zkp::cluster::gateway {

// Returns the JSON Schema (draft 2020-12) of a registered circuit's inputs. It describes lists that
// are nested like the circuit's arrays, although the gateway also accepts other nesting.
nlohmann::ordered_json input_schema(const statement::InputSignals& signals);

}  // namespace zkp::cluster::gateway
