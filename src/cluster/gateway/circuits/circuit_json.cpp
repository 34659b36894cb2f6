#include "cluster/gateway/circuits/circuit_json.h"

#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/tasks/task_json.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;

ordered_json schema_of(const statement::InputSignal& signal) {
  if (!signal.dimensions) {
    return {{"description", fmt::format("{} value{}, nested in any way; the name comes from a task",
                                        signal.value_count, signal.value_count == 1 ? "" : "s")}};
  }
  ordered_json schema{
      {"type", ordered_json::array({"string", "integer", "boolean"})},
      {"pattern", R"(^\s*([+-]?[0-9]+|0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+)\s*$)"}};
  for (const std::uint32_t dimension : std::views::reverse(*signal.dimensions)) {
    schema = ordered_json{{"type", "array"},
                          {"minItems", dimension},
                          {"maxItems", dimension},
                          {"items", std::move(schema)}};
  }
  return schema;
}

}  // namespace

nlohmann::ordered_json circuit_json(const store::Circuit& circuit) {
  nlohmann::ordered_json json{{"circuit", circuit.id.id_in_project()}, {"ready", circuit.ready}};
  if (const auto* registered = circuit.id.registered()) {
    json["circuit_type"] = registered->name.name;
    json["current"] = circuit.current;
    json["status"] = name_of(status_of(circuit));
    json["program_digest"] = circuit.program_digest;
    json["has_references"] = !circuit.references_digest.empty();
    if (!circuit.references_digest.empty()) json["references_digest"] = circuit.references_digest;
  }
  if (!circuit.failure.empty()) json["failure"] = circuit.failure;
  if (!circuit.ready) return json;
  json["proof_system"] = statement::protocol_of(circuit.proof_system);
  json["curve"] = statement::curve_of(circuit.proof_system);
  if (circuit.id.registered() != nullptr) json["timing"] = name_of(circuit.timing);
  json["constraint_count"] = circuit.constraint_count;
  if (!circuit.public_names.empty()) json["public_signals"] = circuit.public_names;
  if (circuit.circuit_digest.empty()) {
    json["not_checked"] =
        "The circuit was registered without its constraint system (.r1cs). So it was not checked "
        "whether the key was made for the circuit's source code, or from trusted powers of tau.";
  } else {
    json["circuit_digest"] = circuit.circuit_digest;
    if (circuit.id.registered() != nullptr &&
        circuit.setup_kind != statement::SetupKind::verified &&
        statement::protocol_of(circuit.proof_system) == statement::kGroth16) {
      json["not_checked"] =
          "A Groth16 key does not show its linear constraints, so only the witnesses of the trial "
          "are compared with those of the .r1cs. `zkp zkey verify` checks the whole key.";
    }
  }
  json["key_digest"] = circuit.key_digest;
  json["setup"] = name_of(label_of(circuit));
  json["verification_key"] = verification_key_path(circuit.key_digest);
  json["verifier"] = "/api/v1/keys/" + circuit.key_digest + "/verifier.sol";
  return json;
}

ordered_json input_schema(const statement::InputSignals& signals) {
  ordered_json schema{{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                      {"type", "object"}};
  if (statement::has_unknown_names(signals)) {
    std::vector<std::uint32_t> sizes;
    for (const statement::InputSignal& signal : signals) sizes.push_back(signal.value_count);
    schema["description"] = fmt::format(
        "The names of the inputs are not known until the first task. Numbers of their values: {}",
        fmt::join(sizes, ", "));
    return schema;
  }
  if (signals.empty()) return schema;
  schema["properties"] = ordered_json::object();
  schema["required"] = ordered_json::array();
  for (const statement::InputSignal& signal : signals) {
    schema["properties"][signal.name] = schema_of(signal);
    schema["required"].push_back(signal.name);
  }
  schema["additionalProperties"] = false;
  return schema;
}

}  // namespace zkp::cluster::gateway
