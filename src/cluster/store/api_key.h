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

// The keys that authenticate clients of the HTTP API. The store keeps only hashes of their secrets.
namespace zkp::cluster::store {

// What the owner of a key may do. Each role includes the ones before it.
enum class Role : std::uint8_t {
  read,               // May see tasks and circuits, and verify proofs.
  submit,             // May submit and cancel tasks.
  register_circuits,  // May register circuits, and change their current versions.
  admin,              // May manage the project's keys, and see the cluster and its metrics.
};
// Returns the name in the API and in the databases: "read", "submit", "register" or "admin".
const char* name_of(Role role);
base::Result<Role> parse_role(std::string_view text);

// Labels have at most this many bytes, and no control characters, because terminals show them.
inline constexpr std::size_t kMaxLabelBytes = 100;
bool is_label(std::string_view text);

// A key for the HTTP API. Except for its revocation, it never changes.
struct ApiKey {
  std::string id;  // The id has 16 hexadecimal digits.
  statement::ProjectId project;
  Role role = Role::read;
  // The SHA-256 of the secret. It has 160 random bits, so no slow password hash is needed.
  base::Sha256Digest secret_hash{};
  // The rate limit at each gateway, or 0 for no limit.
  std::uint64_t max_requests_per_second = 0;
  // The key cannot submit while this many tasks of the project are pending. 0 means no limit.
  std::uint64_t max_pending_tasks = 0;
  std::string label;  // The label satisfies is_label().
  base::Time created_at{};
  std::optional<base::Time> revoked_at;
  // The key reads the metrics of the network and all projects. Only operators grant this right.
  bool sees_all_metrics = false;

  friend bool operator==(const ApiKey&, const ApiKey&) = default;
};

// A login to the dashboard with an API key. Its cookie has these values, with a signature.
struct DashboardSession {
  std::string key_id;
  base::Time expires_at{};
  std::string id;
};

// The errors that both drivers return.
base::Error no_api_key(const std::string& id);
base::Error api_key_id_is_taken();

// Gives the key a new id and a new secret. Returns the text that clients send, zkp_ID_SECRET, which
// cannot be computed from the stored key.
std::string issue_api_key(ApiKey& key, base::Random& random);
// Does the same with the first digits of two unpredictable hexadecimal texts.
// REQUIRES: the id has at least 16 digits, and the secret at least 40.
struct KeyDigits {
  std::string_view id, secret;
};
std::string issue_api_key(ApiKey& key, const KeyDigits& digits);

// The parts of the text that a client sent.
struct SentApiKey {
  std::string id;
  base::Sha256Digest secret_hash;

  // Returns whether the id and the secret match the key. The secrets are compared in constant time.
  [[nodiscard]] bool matches(const ApiKey& key) const;
};
// Returns nullopt unless the text has the form that issue_api_key() returns.
std::optional<SentApiKey> parse_api_key(std::string_view text);

}  // namespace zkp::cluster::store
