#include "prover/tools/explain/explanation.h"

// Implements to_json() of explanation.h.
namespace zkp::prover::tools::explain::inline ZKP_CURVE {
namespace {

using Json = nlohmann::ordered_json;

Json null_if_empty(const std::string& text) { return text.empty() ? Json() : Json(text); }

Json json_of(const std::string& name) { return name; }

Json json_of(const SignalValue& signal) {
  return {{"name", signal.name},
          {"value", signal.value ? Json(signal.value->to_decimal()) : Json()}};
}

Json json_of(const ShownTerm& term) {
  return {{"coefficient", term.coefficient.to_decimal()},
          {"wire", term.wire},
          {"name", term.signal},
          {"value", term.value.to_decimal()}};
}

Json json_of(const Location& location) {
  return {{"instance", location.instance},
          {"kind", location.is_function ? "function" : "template"},
          {"name", null_if_empty(location.name)},
          {"file", null_if_empty(location.file)},
          {"line", location.line == 0 ? Json() : Json(location.line)},
          {"source", null_if_empty(location.source)}};
}

template <class T>
Json json_of(const std::vector<T>& items) {
  Json array = Json::array();
  for (const T& item : items) array.push_back(json_of(item));
  return array;
}

Json json_of(const LinearCombination& sum) {
  return {{"value", sum.value.to_decimal()},
          {"terms", json_of(sum.terms.items)},
          {"omitted", sum.terms.omitted}};
}

Json json_of(const BrokenConstraint& constraint) {
  return {{"index", constraint.index},
          {"is_simplified", constraint.is_simplified},
          {"a", json_of(constraint.a)},
          {"b", json_of(constraint.b)},
          {"c", json_of(constraint.c)}};
}

Json json_of(const Comparison& comparison) {
  return {{"left", comparison.left.to_decimal()},
          {"operator", comparison.op},
          {"right", comparison.right.to_decimal()}};
}

}  // namespace

nlohmann::ordered_json to_json(const Explanation& explanation) {
  const Failure failure = explanation.failure;
  Json json{
      {"kind", failure == Failure::assertion    ? "assertion"
               : failure == Failure::constraint ? "constraint"
                                                : "division_by_zero"},
      {"instance", explanation.stack[0].instance},
      {"is_instance_inferred", explanation.is_instance_inferred},
      {"may_lack_signals", explanation.may_lack_signals},
      {"may_lack_inputs", explanation.may_lack_inputs},
      {"stack", json_of(explanation.stack)},
      {"comparison", explanation.comparison ? json_of(*explanation.comparison) : Json()},
      {"constraint", explanation.constraint ? json_of(*explanation.constraint) : Json()},
      {"broken_count", failure == Failure::constraint ? Json(explanation.broken_count) : Json()}};
  Json omitted = Json::object();
  if (explanation.omitted_locations > 0) omitted["stack"] = explanation.omitted_locations;
  const auto add = [&](const char* key, const auto& list) {
    json[key] = json_of(list.items);
    if (list.omitted > 0) omitted[key] = list.omitted;
  };
  add("signals", explanation.signals);
  add("common_signals", explanation.common_signals);
  add("instance_signals", explanation.instance_signals);
  add("inputs", explanation.inputs);
  add("input_names", explanation.input_names);
  add("removed_inputs", explanation.removed_inputs);
  json["omitted"] = std::move(omitted);
  json["text"] = to_text(explanation);
  return json;
}

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
