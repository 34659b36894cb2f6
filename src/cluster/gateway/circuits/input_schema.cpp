#include "cluster/gateway/circuits/input_schema.h"

#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;
using statement::InputSignal;

ordered_json schema_of(const InputSignal& signal) {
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

ordered_json input_schema(const statement::InputSignals& signals) {
  ordered_json schema{{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                      {"type", "object"}};
  if (statement::has_unknown_names(signals)) {
    std::vector<std::uint32_t> sizes;
    for (const InputSignal& signal : signals) sizes.push_back(signal.value_count);
    schema["description"] = fmt::format(
        "The names of the inputs are not known until the first task. Numbers of their values: {}",
        fmt::join(sizes, ", "));
    return schema;
  }
  if (signals.empty()) return schema;
  schema["properties"] = ordered_json::object();
  schema["required"] = ordered_json::array();
  for (const InputSignal& signal : signals) {
    schema["properties"][signal.name] = schema_of(signal);
    schema["required"].push_back(signal.name);
  }
  schema["additionalProperties"] = false;
  return schema;
}

}  // namespace zkp::cluster::gateway
