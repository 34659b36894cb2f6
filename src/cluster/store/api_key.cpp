#include "cluster/store/api_key.h"

#include <array>

#include <fmt/format.h>

#include "base/control_characters.h"
#include "base/crypto/constant_time.h"
#include "base/hex.h"
#include "base/secret.h"

namespace zkp::cluster::store {
namespace {

constexpr std::string_view kPrefix = "zkp_";
constexpr std::size_t kIdBytes = 8, kSecretBytes = 20;

bool is_lower_hex(std::string_view text) {
  return text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

}  // namespace

const char* name_of(Role role) {
  switch (role) {
    case Role::read:
      return "read";
    case Role::submit:
      return "submit";
    case Role::register_circuits:
      return "register";
    case Role::admin:
      return "admin";
  }
  ZKP_ASSERT(false);
}

base::Result<Role> parse_role(std::string_view text) {
  for (const Role role : {Role::read, Role::submit, Role::register_circuits, Role::admin}) {
    if (name_of(role) == text) return role;
  }
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("role: want read, submit, register or admin, got '{}'", text)};
}

bool is_label(std::string_view text) {
  return text.size() <= kMaxLabelBytes && !base::has_control_characters(text);
}

base::Error no_api_key(const std::string& id) {
  return {base::ErrorCode::not_found, fmt::format("there is no API key {}", id)};
}

base::Error api_key_id_is_taken() {
  return {base::ErrorCode::conflict, "another API key has this id"};
}

std::string issue_api_key(ApiKey& key, base::Random& random) {
  std::array<std::uint8_t, kIdBytes> id{};
  random.fill(id);
  base::Secret<std::array<std::uint8_t, kSecretBytes>> secret;
  random.fill(secret.reveal_mutable());
  return issue_api_key(key, {base::to_hex(id), base::to_hex(secret.reveal())});
}

std::string issue_api_key(ApiKey& key, const KeyDigits& digits) {
  ZKP_ASSERT(digits.id.size() >= 2 * kIdBytes && digits.secret.size() >= 2 * kSecretBytes);
  key.id = digits.id.substr(0, 2 * kIdBytes);
  const std::string_view secret = digits.secret.substr(0, 2 * kSecretBytes);
  key.secret_hash = base::sha256(base::as_bytes(secret));
  return fmt::format("{}{}_{}", kPrefix, key.id, secret);
}

bool SentApiKey::matches(const ApiKey& key) const {
  return id == key.id && base::equal_constant_time(secret_hash, key.secret_hash);
}

std::optional<SentApiKey> parse_api_key(std::string_view text) {
  constexpr std::size_t kSecretAt = kPrefix.size() + 2 * kIdBytes + 1;
  if (text.size() != kSecretAt + 2 * kSecretBytes || !text.starts_with(kPrefix) ||
      text[kSecretAt - 1] != '_') {
    return std::nullopt;
  }
  const std::string_view id = text.substr(kPrefix.size(), 2 * kIdBytes);
  const std::string_view secret = text.substr(kSecretAt);
  if (!is_lower_hex(id) || !is_lower_hex(secret)) return std::nullopt;
  return SentApiKey{std::string(id), base::sha256(base::as_bytes(secret))};
}

}  // namespace zkp::cluster::store
