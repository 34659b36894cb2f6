#pragma once

#include <map>

#include <nlohmann/json.hpp>

#include "services/gateway/lookup/circuit_directory.h"

namespace zkp::services::gateway {

// Makes the JSON of the tasks of one response, and says in it if a task's key is revoked. It looks
// up each circuit only once. Calls block.
class ResultWriter {
 public:
  // REQUIRES: the directory outlives this object.
  explicit ResultWriter(const CircuitDirectory& directory) : directory_(directory) {}

  // Returns a task with its result, but without its history.
  base::Result<nlohmann::ordered_json> write(const network::task::Task& task);
  base::Status note_revocation(const network::task::Task& task, nlohmann::ordered_json& json);

 private:
  const CircuitDirectory& directory_;
  std::map<statement::CircuitId, bool> is_revoked_;
};

}  // namespace zkp::services::gateway
