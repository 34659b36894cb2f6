#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "cluster/store/api_key.h"

namespace zkp::cluster::gateway {

// An operation of the HTTP API, and the role that its callers need. Everybody may use an operation
// without a role. A test checks that api/openapi.yaml agrees with the table of operations.
struct Operation {
  std::string_view method, pattern;
  std::optional<store::Role> role;
  bool takes_tokens = false;  // An application's visitors may use it with a token (tokens.h).
};
std::span<const Operation> operations();

// REQUIRES: the operation exists.
const Operation& operation_of(std::string_view method, std::string_view pattern);

}  // namespace zkp::cluster::gateway
