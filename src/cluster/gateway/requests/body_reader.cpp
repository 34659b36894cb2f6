#include "cluster/gateway/requests/body_reader.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::cluster::gateway {

using nlohmann::json;

bool BodyReader::is_object(const json& value, const std::string& pointer,
                           std::initializer_list<std::string_view> known) {
  if (!value.is_object()) {
    refuse(pointer, fmt::format("want an object, got {}", value.type_name()));
    return false;
  }
  for (const auto& [name, member] : value.items()) {
    if (std::ranges::find(known, name) == known.end()) {
      refuse(base::pointer_to(pointer, name), "there is no such field");
    }
  }
  return true;
}

std::string BodyReader::name(const json& object, const char* member) {
  // The longest name is a key's digest: "sha256:" and 64 hexadecimal digits.
  constexpr std::size_t kMaxCharacters = 71;
  const std::string pointer = std::string("/") + member;
  const auto found = object.find(member);
  if (found == object.end()) {
    refuse(pointer, "is missing");
  } else if (!found->is_string()) {
    refuse(pointer, fmt::format("want a text, got {}", found->type_name()));
  } else if (found->get_ref<const std::string&>().empty() ||
             found->get_ref<const std::string&>().size() > kMaxCharacters) {
    refuse(pointer, fmt::format("want 1 to {} characters", kMaxCharacters));
  } else {
    return found->get<std::string>();
  }
  return {};
}

std::optional<std::int64_t> BodyReader::number(const json& object, const std::string& pointer,
                                               const char* member, std::int64_t min,
                                               std::int64_t max) {
  const auto found = object.find(member);
  if (found == object.end()) return std::nullopt;
  // parse_json() returns integers beyond 64 bits as `binary`, so they are rejected here.
  const bool fits = found->is_number_unsigned()
                        ? found->get<std::uint64_t>() <= static_cast<std::uint64_t>(max)
                        : found->is_number_integer() && found->get<std::int64_t>() <= max;
  if (fits && found->get<std::int64_t>() >= min) return found->get<std::int64_t>();
  refuse(pointer + "/" + member, fmt::format("want a whole number from {} to {}", min, max));
  return std::nullopt;
}

bool BodyReader::flag(const json& object, const char* member) {
  const auto found = object.find(member);
  if (found == object.end()) return false;
  if (found->is_boolean()) return found->get<bool>();
  refuse(std::string("/") + member, fmt::format("want true or false, got {}", found->type_name()));
  return false;
}

task::Labels BodyReader::labels(const json& object) {
  task::Labels all;
  const auto found = object.find("labels");
  if (found == object.end()) return all;
  if (!found->is_object() || found->size() > task::kMaxLabels) {
    refuse("/labels", fmt::format("want an object of at most {} texts", task::kMaxLabels));
    return all;
  }
  for (const auto& [key, value] : found->items()) {
    const std::string pointer = base::pointer_to("/labels", key);
    if (!task::is_label_key(key)) {
      refuse(pointer, fmt::format("want a key of 1 to {} letters, digits and _-./:",
                                  task::kMaxLabelKeyBytes));
    } else if (key == task::kTrialLabel) {
      refuse(pointer, "want another key, because this one marks the trials of registrations");
    } else if (!value.is_string() || !task::is_label_value(value.get_ref<const std::string&>())) {
      refuse(pointer, fmt::format("want a text of at most {} bytes, without control characters",
                                  task::kMaxLabelValueBytes));
    } else {
      all.emplace(key, value.get<std::string>());
    }
  }
  return all;
}

base::Error in_member(const std::string& member, base::Error error) {
  const std::string first = error.details.empty() ? "" : error.details.front().pointer;
  // By text: this only completes the pointer with which the message begins.
  if (!first.empty() && error.message.starts_with(first)) error.message.insert(0, member);
  for (auto& place : error.details) place.pointer = member + place.pointer;
  if (error.details.empty()) error.details.push_back({member, error.message});
  return error;
}

}  // namespace zkp::cluster::gateway
