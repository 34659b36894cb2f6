#include "cluster/store/stored_stages.h"

#include <utility>

#include <nlohmann/json.hpp>

namespace zkp::cluster::store {
namespace {

using task::Stages;

constexpr std::pair<const char*, Stages::Duration Stages::*> kStageTimes[] = {
    {"queue", &Stages::queue},     {"key", &Stages::key},
    {"program", &Stages::program}, {"witness", &Stages::witness},
    {"proof", &Stages::proof},     {"verification", &Stages::verification}};
constexpr std::pair<const char*, bool Stages::*> kStageFlags[] = {
    {"prepared", &Stages::is_key_prepared}, {"references", &Stages::has_references}};

}  // namespace

std::optional<std::string> write_stages(const std::optional<Stages>& stages) {
  if (!stages) return std::nullopt;
  nlohmann::json json;
  for (const auto& [name, time] : kStageTimes) json[name] = ((*stages).*time).count();
  for (const auto& [name, flag] : kStageFlags) json[name] = (*stages).*flag;
  if (stages->timing) json["timing"] = name_of(*stages->timing);
  if (stages->witness_time_varies) json["varies"] = true;
  return json.dump();
}

std::optional<Stages> parse_stages(std::string_view text) {
  if (text.empty()) return std::nullopt;
  nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
  if (!json.is_object()) return std::nullopt;
  Stages stages;
  for (const auto& [name, time] : kStageTimes) {
    if (json[name].is_number_integer())
      stages.*time = Stages::Duration(json[name].get<std::int64_t>());
  }
  for (const auto& [name, flag] : kStageFlags) stages.*flag = json[name] == true;
  if (json["timing"].is_string()) {
    const auto timing = statement::timing_named(json["timing"].get<std::string>());
    if (timing.ok()) stages.timing = *timing;
  }
  stages.witness_time_varies = json["varies"] == true;
  return stages;
}

}  // namespace zkp::cluster::store
