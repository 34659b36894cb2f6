#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/input_errors.h"

namespace zkp::services::gateway {

// Reads the members of a JSON body by name. Collects all errors, so that one response contains
// them. Text from the client appears only in pointers, not in messages.
class BodyReader {
 public:
  // Whether `value` is an object. Adds an error if not, and one for each member that is not in
  // `known`.
  bool is_object(const nlohmann::json& value, const std::string& pointer,
                 std::initializer_list<std::string_view> known);
  // A required text of 1 to 64 characters. Empty after an error.
  std::string name(const nlohmann::json& object, const char* member);
  // An optional integer in [least, most]. nullopt if it is missing or wrong.
  std::optional<std::int64_t> number(const nlohmann::json& object, const std::string& pointer,
                                     const char* member, std::int64_t min, std::int64_t max);
  // An optional boolean. False if it is missing or wrong.
  bool flag(const nlohmann::json& object, const char* member);
  // Adds an error.
  void refuse(std::string pointer, std::string detail) {
    errors_.add(std::move(pointer), std::move(detail));
  }

  // invalid_argument with all errors, if there are any.
  base::Status status() && { return errors_.status(); }

 private:
  base::InputErrors errors_;
};

// Converts the error of a part of the body to an error of the whole body: prefixes its pointers
// with `member`.
base::Error below(const std::string& member, base::Error error);

}  // namespace zkp::services::gateway
