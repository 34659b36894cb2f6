#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

// The roles and ids that the certificates of a cluster name.
namespace zkp::io::certificates {

// A role decides what a certificate's holder may do. Operators run `zkp cluster` and `zkp worker`.
enum class Role { coordinator, gateway, worker, operator_ };

const char* name_of(Role role);  // An example is "worker".
base::Result<Role> parse_role(std::string_view name);

// The holder of a certificate. The certificate has it as a URI, such as zkp://worker/worker-1.
struct Identity {
  Role role = Role::worker;
  // An id has 1 to 64 letters, digits, '.', '_' and '-', and does not begin with '.' or '-'. A
  // worker's id may end in '*' to allow all ids with that prefix, because Kubernetes starts workers
  // with random names.
  std::string id;

  friend bool operator==(const Identity&, const Identity&) = default;
};

std::string to_uri(const Identity& identity);
// Returns `invalid_argument` for any text that to_uri() cannot produce.
base::Result<Identity> parse_uri(std::string_view uri);

// Returns `invalid_argument` if a certificate cannot have this identity.
base::Status check(const Identity& identity);
bool allows_id(const Identity& certificate, std::string_view id);

}  // namespace zkp::io::certificates
