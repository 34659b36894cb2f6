#include "io/certificates/identity.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace zkp::io::certificates {
namespace {

constexpr std::string_view kScheme = "zkp://";
constexpr std::size_t kMaxIdBytes = 64;  // RFC 5280 calls this limit ub-common-name.
constexpr std::array kRoles{Role::coordinator, Role::gateway, Role::worker, Role::operator_};

bool is_letter_or_digit(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

}  // namespace

const char* name_of(Role role) {
  switch (role) {
    case Role::coordinator:
      return "coordinator";
    case Role::gateway:
      return "gateway";
    case Role::worker:
      return "worker";
    case Role::operator_:
      return "operator";
  }
  return "unknown";
}

base::Result<Role> parse_role(std::string_view name) {
  const auto* const found =
      std::ranges::find_if(kRoles, [&](Role role) { return name == name_of(role); });
  if (found != kRoles.end()) return *found;
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("role: want coordinator, gateway, worker or operator, got '{}'", name)};
}

base::Status check(const Identity& identity) {
  std::string_view id = identity.id;
  if (identity.role == Role::worker && id.ends_with('*')) id.remove_suffix(1);
  const bool valid = !id.empty() && id.size() <= kMaxIdBytes && id[0] != '.' && id[0] != '-' &&
                     std::ranges::all_of(id, [](char c) {
                       return is_letter_or_digit(c) || c == '.' || c == '_' || c == '-';
                     });
  if (valid) return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("id: want 1 to {} letters, digits, '.', '_' or '-', beginning with a "
                  "letter, a digit or '_', got '{}'",
                  kMaxIdBytes, identity.id)};
}

bool allows_id(const Identity& certificate, std::string_view id) {
  const std::string_view own = certificate.id;
  return own.ends_with('*') ? id.starts_with(own.substr(0, own.size() - 1)) : id == own;
}

std::string to_uri(const Identity& identity) {
  return fmt::format("{}{}/{}", kScheme, name_of(identity.role), identity.id);
}

base::Result<Identity> parse_uri(std::string_view uri) {
  const std::size_t slash = uri.find('/', std::min(kScheme.size(), uri.size()));
  if (!uri.starts_with(kScheme) || slash == std::string_view::npos) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("want {}ROLE/ID, got '{}'", kScheme, uri)};
  }
  ZKP_TRY(const Role role, parse_role(uri.substr(kScheme.size(), slash - kScheme.size())));
  Identity identity{.role = role, .id = std::string(uri.substr(slash + 1))};
  ZKP_CHECK(check(identity));
  return identity;
}

}  // namespace zkp::io::certificates
