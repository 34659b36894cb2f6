#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>

#include "base/time.h"
#include "cluster/store/api_key.h"
#include "cluster/task/queue.h"

// The audit log records who changed API keys, allowances, circuits and webhooks. The store writes
// an entry in the transaction of the change, and writes none if a call changes nothing. It never
// changes or deletes entries.
namespace zkp::cluster::store {

// Who makes a change: "key 0123456789abcdef" for a client, "operator ann" for a person with access
// to the database.
struct Author {
  std::string name;
  friend bool operator==(const Author&, const Author&) = default;
};

// The author of automatic changes, such as the replacement of a circuit version that has failed.
inline constexpr const char* kNetworkAsAuthor = "the network";

struct AuditEntry {
  base::Time at{};
  Author author;
  statement::ProjectId project;
  // A description of the change for people.
  std::string change;
  std::int64_t id = 0;  // Later entries have greater ids.
  friend bool operator==(const AuditEntry&, const AuditEntry&) = default;
};

struct AuditFilter {
  std::optional<statement::ProjectId> project = {};  // Without it, all projects are listed.
  // The id of the last entry of the previous page. Only earlier entries are listed.
  std::int64_t before = std::numeric_limits<std::int64_t>::max();
  std::size_t limit = 50;
};
// Parses AuditFilter::before. An empty text means the first page. Fails with invalid_argument if
// the text is not a number.
base::Result<std::int64_t> parse_audit_cursor(std::string_view text);

// These functions return the texts for AuditEntry::change.
std::string text_of_creation(const ApiKey& key);
std::string text_of_revocation(const std::string& key_id);
std::string text_of_allowance(const task::Allowance& allowance);
std::string text_of_registration(const statement::CircuitId& circuit);
std::string text_of_version_change(const std::string& circuit_name, std::uint64_t from,
                                   std::uint64_t to);

}  // namespace zkp::cluster::store
