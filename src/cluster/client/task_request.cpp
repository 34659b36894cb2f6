#include "cluster/client/task_request.h"

#include <fmt/format.h>

#include "base/bytes.h"
#include "base/json/json_text.h"
#include "base/text/strings.h"
#include "cluster/client/api_client.h"

namespace zkp::cluster::client {
namespace {

void add_labels(nlohmann::json& task, const Labels& labels) {
  if (labels.empty() || !task.is_object()) return;
  nlohmann::json& own = task["labels"];
  if (!own.is_null() && !own.is_object()) return;
  for (const auto& [key, value] : labels) own.emplace(key, value);
}

}  // namespace

void declare_labels(CLI::App& command, std::vector<std::string>& arguments,
                    const std::string& description) {
  command.add_option("--label", arguments, description + ". It can be repeated")
      ->type_name("KEY=VALUE")
      ->allow_extra_args(false);
}

base::Result<Labels> parse_labels(const std::vector<std::string>& arguments) {
  const auto refusal = [](const std::string& text) {
    return base::Error{base::ErrorCode::invalid_argument, "--label: " + text,
                       base::Reason::wrong_arguments};
  };
  Labels labels;
  for (const std::string& argument : arguments) {
    if (!base::is_utf8(argument)) return refusal("want a text in UTF-8");
    const std::size_t equals = argument.find('=');
    if (equals == std::string::npos) {
      return refusal(fmt::format("want KEY=VALUE, got '{}'", argument));
    }
    const std::string key = argument.substr(0, equals);
    if (!labels.emplace(key, argument.substr(equals + 1)).second) {
      return refusal(fmt::format("a task has one value for each key, but '{}' is repeated", key));
    }
  }
  return labels;
}

std::string label_query(const Labels& labels) {
  std::string query;
  for (const auto& [key, value] : labels) {
    query += "&label=" + encode_path(fmt::format("{}={}", key, value));
  }
  return query;
}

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
  add_labels(body, request.labels);
  if (request.needs_uniform_timing) body["timing"] = "uniform";
  if (request.reduces_inputs && body.contains("inputs")) body["reduce_inputs"] = true;
  return base::to_string(base::write_json(body).reveal());
}

base::Result<std::string> write_batch_request(std::string_view batch_json,
                                              const BatchAdditions& additions) {
  const auto& [labels, needs_uniform_timing, reduces_inputs] = additions;
  if (labels.empty() && !needs_uniform_timing && !reduces_inputs) return std::string(batch_json);
  ZKP_TRY(nlohmann::json batch, base::parse_json(batch_json));
  if (const auto tasks = batch.find("tasks"); tasks != batch.end() && tasks->is_array()) {
    for (nlohmann::json& task : *tasks) {
      add_labels(task, labels);
      if (needs_uniform_timing && task.is_object()) task["timing"] = "uniform";
      if (reduces_inputs && task.contains("inputs")) task.emplace("reduce_inputs", true);
    }
  }
  return base::to_string(base::write_json(batch).reveal());
}

}  // namespace zkp::cluster::client
