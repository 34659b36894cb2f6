#pragma once

#include <nlohmann/json.hpp>

#include "network/store/store.h"

// The JSON of tasks in the API. Fields without a value are missing.
namespace zkp::services::gateway {

// For lists: without the result.
nlohmann::ordered_json task_summary_json(const network::task::Task& task);
// For a single task. `history`: see Store::attempts_of().
nlohmann::ordered_json task_json(const network::task::Task& task,
                                 const std::vector<network::task::AttemptRecord>& history);

// The number of tasks in each state.
nlohmann::ordered_json counts_json(const network::store::Counts& counts);

// The path of a verification key in the API.
std::string verification_key_path(const std::string& key_digest);

}  // namespace zkp::services::gateway
