#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/crypto/sha256.h"
#include "base/random.h"
#include "base/result.h"
#include "base/time.h"
#include "statement/statement.h"

namespace zkp::network::store {

// What the owner of a key may do. Each role includes the ones before it.
enum class Role : std::uint8_t {
  read,               // see tasks and circuits, verify proofs
  submit,             // submit and cancel tasks
  register_circuits,  // register circuits, and change their current versions
  admin,              // manage the project's keys, and see the cluster and the project's metrics
};
// The names in the API and in the databases: "read", "submit", "register", "admin".
const char* name_of(Role role);
base::Result<Role> parse_role(std::string_view text);  // invalid_argument

// Labels have at most this many bytes, and no control characters, because terminals show them.
inline constexpr std::size_t kMaxLabelBytes = 100;
bool is_label(std::string_view text);

// A key for the HTTP API. Except for its revocation, it never changes.
struct ApiKey {
  std::string id;  // 16 hexadecimal digits
  statement::ProjectId project;
  Role role = Role::read;
  // SHA-256. A slow hash, as for passwords, is not needed: the secret has 160 random bits, and
  // nobody can try them all.
  base::Sha256Digest secret_hash{};
  std::uint64_t max_requests_per_second = 0;  // for each gateway; 0: no limit
  // The key submits no task while so many tasks of the project are pending. 0: no limit.
  std::uint64_t max_pending_tasks = 0;
  std::string label;  // is_label()
  base::Time created_at{};
  std::optional<base::Time> revoked_at;
  // The key reads the metrics of the network and of all projects. Only an operator can give this right.
  bool sees_all_metrics = false;

  friend bool operator==(const ApiKey&, const ApiKey&) = default;
};

// The errors of all drivers: not_found and conflict.
base::Error no_api_key(const std::string& id);
base::Error api_key_id_is_taken();

// Gives the key a new id and a new secret. Returns the text that clients send, zkp_ID_SECRET. It
// cannot be computed from the key.
std::string issue_api_key(ApiKey& key, base::Random& random);

// The parts of the text that a client sent.
struct SentApiKey {
  std::string id;
  base::Sha256Digest secret_hash;

  // Whether the secret is that of the key. The time does not depend on the secrets.
  [[nodiscard]] bool matches(const ApiKey& key) const;
};
// nullopt unless the text has the form that issue_api_key() returns.
std::optional<SentApiKey> parse_api_key(std::string_view text);

}  // namespace zkp::network::store
