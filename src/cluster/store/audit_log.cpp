#include "cluster/store/audit_log.h"

#include <charconv>

#include <fmt/format.h>

namespace zkp::cluster::store {

base::Result<std::int64_t> parse_audit_cursor(std::string_view text) {
  std::int64_t id = AuditFilter().before;
  const char* const end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data(), end, id);
  if (text.empty() || (stopped == end && error == std::errc())) return id;
  return base::Error{base::ErrorCode::invalid_argument,
                     "cursor: want the next_cursor of the previous page"};
}

std::string text_of_creation(const ApiKey& key) {
  return fmt::format("created API key {} with role {}{}, labelled '{}'", key.id, name_of(key.role),
                     key.sees_all_metrics ? " and all metrics" : "", key.label);
}

std::string text_of_revocation(const std::string& key_id) {
  return fmt::format("revoked API key {}", key_id);
}

std::string text_of_allowance(const task::Allowance& allowance) {
  return fmt::format("set the weight to {}, and the limit of slots to {}", allowance.weight,
                     allowance.max_slots == 0 ? "none" : std::to_string(allowance.max_slots));
}

std::string text_of_registration(const statement::CircuitId& circuit) {
  return fmt::format("registered {}", circuit.id_in_project());
}

std::string text_of_version_change(const std::string& circuit_name, std::uint64_t from,
                                   std::uint64_t to) {
  return fmt::format("changed the current version of {0} from {0}@{1} to {0}@{2}", circuit_name,
                     from, to);
}

}  // namespace zkp::cluster::store
