#pragma once

#include <nlohmann/json.hpp>

#include "statement/input_signal.h"

namespace zkp::services::gateway {

// The JSON Schema (draft 2020-12) of the inputs of a registered circuit. It describes lists that
// are nested like the circuit's arrays, although the gateway also accepts other nesting.
nlohmann::ordered_json input_schema(const statement::InputSignals& signals);

}  // namespace zkp::services::gateway
