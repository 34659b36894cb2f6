#include "cli/client/task_request.h"

#include "base/bytes.h"
#include "base/json/json_text.h"

namespace zkp::apps {

base::Result<std::string> write_task_request(const TaskRequest& request) {
  using nlohmann::json;
  json body = {{"circuit_type", request.circuit_type}};
  if (!request.public_inputs.empty()) body["public_inputs"] = request.public_inputs;
  if (request.inputs_json) {
    ZKP_TRY(json inputs, base::parse_json(*request.inputs_json));
    if (!inputs.is_object()) {
      return base::Error{
          base::ErrorCode::invalid_argument,
          std::string("want a JSON object with the inputs, got ") + inputs.type_name()};
    }
    bool are_signals = true;
    if (inputs.contains("public_inputs") || inputs.contains("private_inputs")) {
      ZKP_TRY(are_signals, request.is_registered());
    }
    if (!are_signals) {
      body.update(inputs);
    } else {
      body["inputs"] = std::move(inputs);
    }
  }
  json options = json::object();
  for (const auto& [name, value] : {std::pair("priority", request.priority),
                                    {"deadline_s", request.deadline_s},
                                    {"max_attempts", request.max_attempts}}) {
    if (value) options[name] = *value;
  }
  if (!options.empty()) body["options"] = std::move(options);
  return base::to_string(base::write_json(body).reveal());
}

}  // namespace zkp::apps
