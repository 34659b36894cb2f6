#include "network/store/sqlite/access.h"

#include <algorithm>

namespace zkp::network::store::sqlite {
namespace {

using base::Error;
using base::ErrorCode;

#define API_KEY_COLUMNS                                                            \
  "id, project, role, secret_hash, most_requests_per_second, most_pending_tasks, " \
  "label, created_at, revoked_at, sees_all_metrics"

base::Result<ApiKey> read_api_key(const Query& row) {
  ApiKey key;
  key.id = row.text(0);
  key.project = {row.text(1)};
  const auto role = parse_role(row.text(2));
  const base::Bytes hash = row.bytes(3);
  if (!role || hash.size() != key.secret_hash.size()) {
    return Error{ErrorCode::data_loss, "database: api_keys: key " + key.id + " is damaged"};
  }
  key.role = *role;
  std::ranges::copy(hash, key.secret_hash.begin());
  key.max_requests_per_second = row.count(4);
  key.max_pending_tasks = row.count(5);
  key.label = row.text(6);
  key.created_at = row.time(7);
  key.revoked_at = row.optional_time(8);
  key.sees_all_metrics = row.number(9) != 0;
  return key;
}

}  // namespace

base::Status add_api_key(Connection& connection, const ApiKey& key, const Author& author) {
  ZKP_CHECK(Query(connection, "INSERT INTO api_keys (" API_KEY_COLUMNS
                              ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO NOTHING")
                .bind(key.id)
                .bind(key.project.value)
                .bind(name_of(key.role))
                .bind(base::ByteView(key.secret_hash))
                .bind(key.max_requests_per_second)
                .bind(key.max_pending_tasks)
                .bind(key.label)
                .bind(key.created_at)
                .bind(key.revoked_at)
                .bind(key.sees_all_metrics ? 1 : 0)
                .run());
  if (connection.changed()) {
    return log_change(connection, {key.created_at, author, key.project, text_of_creation(key)});
  }
  Query query(connection, "SELECT 1 FROM api_keys WHERE id = ? AND secret_hash = ?");
  ZKP_TRY(const bool is_same, query.bind(key.id).bind(base::ByteView(key.secret_hash)).next());
  return is_same ? base::Status() : api_key_id_is_taken();
}

base::Result<std::vector<ApiKey>> api_keys(Connection& connection,
                                           const std::optional<statement::ProjectId>& project) {
  std::vector<ApiKey> keys;
  Query query(connection, "SELECT " API_KEY_COLUMNS
                          " FROM api_keys WHERE project = coalesce(?, project) "
                          "ORDER BY created_at, id");
  project ? query.bind(project->value) : query.bind_null();
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return keys;
    ZKP_TRY(ApiKey key, read_api_key(query));
    keys.push_back(std::move(key));
  }
}

base::Status revoke_api_key(Connection& connection, const std::string& id, const Author& author,
                            base::Time now) {
  Query query(connection, "SELECT project, revoked_at FROM api_keys WHERE id = ?");
  ZKP_TRY(const bool there, query.bind(id).next());
  if (!there) return no_api_key(id);
  if (!query.is_null(1)) return {};
  ZKP_CHECK(Query(connection, "UPDATE api_keys SET revoked_at = ? WHERE id = ?")
                .bind(now)
                .bind(id)
                .run());
  return log_change(connection, {now, author, {query.text(0)}, text_of_revocation(id)});
}

#undef API_KEY_COLUMNS

base::Result<std::map<statement::ProjectId, task::Allowance>> allowances(Connection& connection) {
  std::map<statement::ProjectId, task::Allowance> all;
  Query query(connection, "SELECT project, weight, most_slots FROM allowances");
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return all;
    all[statement::ProjectId{query.text(0)}] = {query.count(1), query.count(2)};
  }
}

base::Status set_allowance(Connection& connection, const statement::ProjectId& project,
                           const task::Allowance& allowance, const Author& author, base::Time now) {
  Query query(connection,
              "INSERT INTO allowances VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE "
              "SET weight = ?2, most_slots = ?3 WHERE (weight, most_slots) <> (?2, ?3)");
  ZKP_CHECK(query.bind(project.value).bind(allowance.weight).bind(allowance.max_slots).run());
  if (!connection.changed()) return {};
  return log_change(connection, {now, author, project, text_of_allowance(allowance)});
}

base::Status log_change(Connection& connection, const AuditEntry& entry) {
  return Query(connection,
               "INSERT INTO audit_log (at, author, project, change) VALUES (?, ?, ?, ?)")
      .bind(entry.at)
      .bind(entry.author.name)
      .bind(entry.project.value)
      .bind(entry.change)
      .run();
}

base::Result<std::vector<AuditEntry>> audit_log(Connection& connection, const AuditFilter& filter) {
  std::vector<AuditEntry> entries;
  Query query(connection,
              "SELECT at, author, project, change, id FROM audit_log "
              "WHERE project = coalesce(?, project) AND id < ? ORDER BY id DESC LIMIT ?");
  filter.project ? query.bind(filter.project->value) : query.bind_null();
  query.bind(filter.before).bind(std::uint64_t{filter.limit});
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return entries;
    entries.push_back(
        {query.time(0), {query.text(1)}, {query.text(2)}, query.text(3), query.number(4)});
  }
}

}  // namespace zkp::network::store::sqlite
