#include "network/store/postgres/access.h"

#include <algorithm>

namespace zkp::network::store::postgres {
namespace {

#define API_KEY_COLUMNS                                                            \
  "id, project, role, secret_hash, most_requests_per_second, most_pending_tasks, " \
  "label, created_at, revoked_at, sees_all_metrics"

// All parts of a statement see the tables as they were before it.
constexpr Query kAddApiKey{
    "add_api_key", "WITH added AS (INSERT INTO api_keys (" API_KEY_COLUMNS
                   ") VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $12) ON CONFLICT (id) DO NOTHING "
                   "RETURNING id, created_at, project), "
                   "logged AS (INSERT INTO audit_log (at, author, project, change) "
                   "SELECT created_at, $10::text, project, $11::text FROM added) "
                   "SELECT id FROM added "
                   "UNION ALL SELECT id FROM api_keys WHERE id = $1 AND secret_hash = $4"};
constexpr Query kApiKeys{"api_keys", "SELECT " API_KEY_COLUMNS
                                     " FROM api_keys WHERE $1::text IS NULL OR project = $1 "
                                     "ORDER BY created_at, id COLLATE \"C\""};
constexpr Query kRevokeApiKey{
    "revoke_api_key",
    "WITH revoked AS (UPDATE api_keys SET revoked_at = $2 WHERE id = $1 AND revoked_at IS NULL "
    "RETURNING project), logged AS (INSERT INTO audit_log (at, author, project, change) "
    "SELECT $2, $3::text, project, $4::text FROM revoked) SELECT id FROM api_keys WHERE id = $1"};
constexpr Query kAllowances{"allowances", "SELECT project, weight, most_slots FROM allowances"};
constexpr Query kSetAllowance{"set_allowance",
                              "WITH changed AS (INSERT INTO allowances AS a VALUES ($1, $2, $3) "
                              "ON CONFLICT (project) DO UPDATE SET weight = $2, most_slots = $3 "
                              "WHERE (a.weight, a.most_slots) <> ($2, $3) RETURNING project) "
                              "INSERT INTO audit_log (at, author, project, change) "
                              "SELECT $4::timestamptz, $5::text, project, $6::text FROM changed"};
constexpr Query kAuditLog{
    "audit_log",
    "SELECT at, author, project, change, id FROM audit_log "
    "WHERE ($1::text IS NULL OR project = $1) AND id < $2 ORDER BY id DESC LIMIT $3"};

#undef API_KEY_COLUMNS

Params of_project(const std::optional<statement::ProjectId>& project) {
  return project ? Params().text(project->value) : Params().null();
}

base::Result<ApiKey> read_api_key(const Rows& rows, int row) {
  ApiKey key;
  key.id = rows.text(row, 0);
  key.project = {rows.text(row, 1)};
  const auto role = parse_role(rows.text(row, 2));
  const base::Bytes hash = rows.bytes(row, 3);
  if (!role || hash.size() != key.secret_hash.size()) {
    return base::Error{base::ErrorCode::data_loss,
                       "database: api_keys: key " + key.id + " is damaged"};
  }
  key.role = *role;
  std::ranges::copy(hash, key.secret_hash.begin());
  key.max_requests_per_second = rows.unsigned_number(row, 4);
  key.max_pending_tasks = rows.unsigned_number(row, 5);
  key.label = rows.text(row, 6);
  key.created_at = rows.time(row, 7);
  key.revoked_at = rows.optional_time(row, 8);
  key.sees_all_metrics = rows.flag(row, 9);
  return key;
}

}  // namespace

Call add_api_key(const ApiKey& key, const Author& author) {
  Call call{&kAddApiKey, {}, Call::Turn::alone, {}};
  call.params.text(key.id)
      .text(key.project.value)
      .text(name_of(key.role))
      .bytes(key.secret_hash)
      .count(key.max_requests_per_second)
      .count(key.max_pending_tasks)
      .text(key.label)
      .time(key.created_at)
      .time(key.revoked_at)
      .text(author.name)
      .text(text_of_creation(key))
      .flag(key.sees_all_metrics);
  return call;
}

base::Result<std::vector<ApiKey>> api_keys(Connection& connection,
                                           const std::optional<statement::ProjectId>& project) {
  ZKP_TRY(const Rows rows, connection.query(kApiKeys, of_project(project)));
  std::vector<ApiKey> keys;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(ApiKey key, read_api_key(rows, row));
    keys.push_back(std::move(key));
  }
  return keys;
}

Call revoke_api_key(const std::string& id, const Author& author, base::Time now) {
  Call call{&kRevokeApiKey, {}, Call::Turn::alone, {}};
  call.params.text(id).time(now).text(author.name).text(text_of_revocation(id));
  return call;
}

base::Result<std::map<statement::ProjectId, task::Allowance>> allowances(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kAllowances));
  std::map<statement::ProjectId, task::Allowance> all;
  for (int row = 0; row < rows.count(); ++row) {
    all[statement::ProjectId{rows.text(row, 0)}] = {rows.unsigned_number(row, 1),
                                                    rows.unsigned_number(row, 2)};
  }
  return all;
}

Call set_allowance(const statement::ProjectId& project, const task::Allowance& allowance,
                   const Author& author, base::Time now) {
  Call call{&kSetAllowance, {}, Call::Turn::alone, {}};
  call.params.text(project.value).count(allowance.weight).count(allowance.max_slots);
  call.params.time(now).text(author.name).text(text_of_allowance(allowance));
  return call;
}

base::Result<std::vector<AuditEntry>> audit_log(Connection& connection, const AuditFilter& filter) {
  ZKP_TRY(const Rows rows,
          connection.query(kAuditLog,
                           of_project(filter.project).number(filter.before).count(filter.limit)));
  std::vector<AuditEntry> entries;
  for (int row = 0; row < rows.count(); ++row) {
    entries.push_back({rows.time(row, 0),
                       {rows.text(row, 1)},
                       {rows.text(row, 2)},
                       rows.text(row, 3),
                       rows.number(row, 4)});
  }
  return entries;
}

}  // namespace zkp::network::store::postgres
