#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/input_errors.h"
#include "cluster/task/labels.h"

namespace zkp::cluster::gateway {

// Reads the members of a JSON body by name, and collects all errors for one response. A `pointer`
// is a JSON pointer into the body. The client's text appears only in pointers, not in messages.
class BodyReader {
 public:
  // Returns whether `value` is an object. Adds an error if it is not, and one for each member that
  // is not in `known`.
  bool is_object(const nlohmann::json& value, const std::string& pointer,
                 std::initializer_list<std::string_view> known);
  // Reads a required string of 1 to 71 characters. Returns an empty string after an error.
  std::string name(const nlohmann::json& object, const char* member);
  // Reads an optional integer from `min` to `max`. Returns nullopt if it is missing or invalid.
  std::optional<std::int64_t> number(const nlohmann::json& object, const std::string& pointer,
                                     const char* member, std::int64_t min, std::int64_t max);
  // Reads an optional boolean. Returns false if it is missing or invalid.
  bool flag(const nlohmann::json& object, const char* member);
  // Reads the optional member `labels`.
  task::Labels labels(const nlohmann::json& object);
  void refuse(std::string pointer, std::string detail) {
    errors_.add(std::move(pointer), std::move(detail));
  }

  // Returns invalid_argument with all errors, if there are any.
  base::Status status() && { return errors_.status(); }

 private:
  base::InputErrors errors_;
};

// Turns the error of one member into an error of the entire body, by prefixing its JSON pointers
// with `member`, which is itself a pointer such as "/inputs".
base::Error in_member(const std::string& member, base::Error error);

}  // namespace zkp::cluster::gateway
