#pragma once

#include <string_view>

#include <nlohmann/json.hpp>

namespace zkp::project {

// Returns the place of a signal in JSON like that of circom's inputs: "path[1].x" is /path/1/x.
inline nlohmann::json::json_pointer pointer_of_signal(std::string_view name) {
  constexpr std::string_view kMarks = ".[]";
  nlohmann::json::json_pointer pointer;
  while (!name.empty()) {
    const std::string_view part = name.substr(0, name.find_first_of(kMarks));
    if (!part.empty()) pointer.push_back(std::string(part));
    name.remove_prefix(std::min(part.size() + 1, name.size()));
  }
  return pointer;
}

}  // namespace zkp::project
