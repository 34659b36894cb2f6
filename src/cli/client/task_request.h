#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace zkp::apps {

// The options of `zkp proof submit`.
struct TaskRequest {
  std::string circuit_type;
  std::vector<std::string> public_inputs = {};
  // A JSON object: named inputs, or the members public_inputs and private_inputs.
  std::optional<std::string> inputs_json = {};
  std::optional<int> priority = {}, deadline_s = {}, max_attempts = {};
  // Asked only if the inputs have these members. For a registered circuit, they are signals.
  std::function<base::Result<bool>()> is_registered = [] { return false; };
};

// Returns the JSON body for POST /api/v1/proof. Numbers in the inputs keep their original digits,
// so integers of any size are exact. invalid_argument, with line and column, if inputs_json is not
// a JSON object.
base::Result<std::string> write_task_request(const TaskRequest& request);

}  // namespace zkp::apps
