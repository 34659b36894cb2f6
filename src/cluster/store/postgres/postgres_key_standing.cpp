#include "cluster/store/postgres/postgres_key_standing.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr PgQuery kKeyStanding{
    "key_standing",
    "SELECT setup_kind, coalesce((SELECT flaw FROM version_flaws WHERE id = v.id), '') "
    "FROM versions_with_key($1, $2, $3) v "
    "UNION SELECT 'revoked', '' FROM revocations_of($1, $2, $3)"};
constexpr PgQuery kLowerLabel{"lower_label", "SELECT lower_label($1, $2, $3, $4, $5, $6, $7, $8)"};
constexpr PgQuery kRestoreLabel{"restore_label",
                                "SELECT restore_label($1, $2, $3, $4, $5, $6, $7)"};
constexpr PgQuery kUnjudged{"unjudged", "SELECT id FROM unjudged_versions"};
constexpr PgQuery kMarkJudged{"mark_judged", "DELETE FROM unjudged_versions WHERE id = $1"};
constexpr PgQuery kSetRevoked{"set_revoked", "SELECT set_revoked($1, $2, $3, $4, $5, $6, $7)"};
constexpr PgQuery kVersionsWithKey{
    "versions_with_key",
    "SELECT id FROM versions_with_key($1, $2, $3) ORDER BY circuit_type COLLATE \"C\", version"};
constexpr PgQuery kUnfinishedWithKey{"unfinished_with_key",
                                     "SELECT id::text FROM unfinished_with_key($1, $2, $3, $4) id"};
constexpr PgQuery kCancelSome{"cancel_some", "SELECT id::text FROM cancel_some($1, $2) id"};

Params key_params(const ProjectKey& key) {
  return Params().text(key.project.value).text(key.digest).text(key.verification_key_json);
}

Params with_entry(Params params, const AuditEntry& entry) {
  return params.time(entry.at).text(entry.author.name).text(entry.change);
}

}  // namespace

base::Result<KeyStanding> read_standing(PgDatabase& database, const ProjectKey& key) {
  ZKP_TRY(const auto all,
          database.all<KeyStanding>(read_key_standing, kKeyStanding, key_params(key)));
  return worst_of(all);
}

base::Status write_lower_label(PgDatabase& database, const LabelChange& change) {
  const Params params = key_params(change.key).text(name_of(change.label)).text(change.flaw);
  ZKP_CHECK(
      run_separately(database.lock_pool, kLowerLabel, with_entry(params, change.audit_entry())));
  return {};
}

base::Status write_restored_label(PgDatabase& database, const LabelRestoration& restoration) {
  const Params params = key_params(restoration.key).text(name_of(restoration.label));
  ZKP_CHECK(run_separately(database.lock_pool, kRestoreLabel,
                           with_entry(params, restoration.audit_entry())));
  return {};
}

base::Result<std::vector<CircuitId>> read_unjudged(PgDatabase& database) {
  return database.all<CircuitId>(read_circuit_id, kUnjudged);
}

base::Status write_judged(PgDatabase& database, const CircuitId& id) {
  ZKP_CHECK(database.pool.write(kMarkJudged, Params().text(id.to_string())));
  return {};
}

base::Result<std::vector<CircuitId>> write_revocation(PgDatabase& database,
                                                      const Revocation& revocation) {
  const Params params = key_params(revocation.key).flag(revocation.is_revoked);
  const ProjectTurns::Turn turn(database.turns, revocation.key.project.value);
  ZKP_CHECK(run_separately(database.lock_pool, kSetRevoked,
                           with_entry(params, revocation.audit_entry())));
  return database.all<CircuitId>(read_circuit_id, kVersionsWithKey, key_params(revocation.key));
}

base::Result<std::size_t> cancel_unfinished(PgDatabase& database, const ProjectKey& key,
                                            base::Time now) {
  const Params params = key_params(key).count(kCancelledAtOnce);
  for (std::size_t total = 0;;) {
    ZKP_TRY(const auto ids, database.all<TaskId>(read_id, kUnfinishedWithKey, params));
    if (ids.empty()) return total;
    ZKP_TRY(const auto cancelled,
            database.change_tasks(alone(kCancelSome, Params().ids(ids).time(now)),
                                  task::Status::cancelled));
    total += cancelled.size();
  }
}

}  // namespace zkp::cluster::store::postgres
