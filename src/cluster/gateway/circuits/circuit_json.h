#pragma once

#include <nlohmann/json.hpp>

#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// Returns the JSON that represents a circuit in the API.
nlohmann::ordered_json circuit_json(const store::Circuit& circuit);

}  // namespace zkp::cluster::gateway
