#include "cluster/store/sqlite/sqlite_key_standing.h"

#include "cluster/store/sqlite/sqlite_accounts.h"
#include "cluster/store/sqlite/transitions.h"

#define ZKP_WITH_KEY                                                                       \
  " WHERE +project = ?1 AND (key_digest = ?2 AND ready = 1 OR verification_key_json = ?3 " \
  "AND substr(verification_key_json, -100) = substr(?3, -100)) "
#define ZKP_REVOCATIONS \
  " revoked_keys WHERE project = ?1 AND (key_digest = ?2 OR verification_key_json = ?3)"

namespace zkp::cluster::store::sqlite {

base::Result<KeyStanding> read_standing(Database& database, const ProjectKey& key) {
  constexpr const char* kSql =
      "SELECT setup_kind, coalesce(flaw, '') FROM circuits LEFT JOIN version_flaws USING "
      "(id)" ZKP_WITH_KEY "UNION SELECT 'revoked', '' FROM" ZKP_REVOCATIONS;
  ZKP_TRY(const auto all, database.all<KeyStanding>(read_key_standing, kSql, key.project,
                                                    key.digest, key.verification_key_json));
  return worst_of(all);
}

base::Status write_lower_label(Database& database, const LabelChange& change) {
  return database.write([&](DbConnection& c, Notifications&) -> base::Status {
    const auto& [project, digest, json] = change.key;
    ZKP_CHECK(c.run("REPLACE INTO version_flaws SELECT id, ?5 FROM circuits c" ZKP_WITH_KEY
                    "AND ?5 <> '' AND (setup_kind NOT IN ('insecure', ?4) OR setup_kind = ?4 "
                    "AND NOT EXISTS (SELECT 1 FROM version_flaws f WHERE f.id = c.id))",
                    project, digest, json, name_of(change.label), change.flaw));
    ZKP_CHECK(c.run("UPDATE circuits SET setup_kind = ?4" ZKP_WITH_KEY
                    "AND setup_kind NOT IN ('insecure', ?4)",
                    project, digest, json, name_of(change.label)));
    return c.changed() ? log_change(c, change.audit_entry()) : base::Status();
  });
}

base::Status write_restored_label(Database& database, const LabelRestoration& restoration) {
  return database.write([&](DbConnection& c, Notifications&) -> base::Status {
    const auto& [project, digest, json] = restoration.key;
    ZKP_CHECK(c.run("DELETE FROM version_flaws WHERE id IN (SELECT id FROM circuits" ZKP_WITH_KEY
                    ")",
                    project, digest, json));
    ZKP_CHECK(c.run(
        "UPDATE circuits SET setup_kind = iif(key_digest = ?2, ?4, 'development')" ZKP_WITH_KEY,
        project, digest, json, name_of(restoration.label)));
    return c.changed() ? log_change(c, restoration.audit_entry()) : base::Status();
  });
}

base::Result<std::vector<CircuitId>> read_unjudged(Database& database) {
  return database.all<CircuitId>(read_circuit_id, "SELECT id FROM unjudged_versions");
}

base::Status write_judged(Database& database, const CircuitId& id) {
  return database.write([&](DbConnection& c, Notifications&) {
    return c.run("DELETE FROM unjudged_versions WHERE id = ?", id.to_string());
  });
}

base::Result<std::vector<CircuitId>> write_revocation(Database& database,
                                                      const Revocation& revocation) {
  return database.write([&](DbConnection& c,
                            Notifications&) -> base::Result<std::vector<CircuitId>> {
    const auto& [project, digest, json] = revocation.key;
    ZKP_CHECK(revocation.is_revoked
                  ? c.run("INSERT OR IGNORE INTO revoked_keys VALUES (?, ?, ?, ?)", project, digest,
                          json, revocation.at)
                  : c.run("DELETE FROM" ZKP_REVOCATIONS, project, digest, json));
    if (c.changed()) ZKP_CHECK(log_change(c, revocation.audit_entry()));
    return c.all<CircuitId>(read_circuit_id,
                            "SELECT id FROM circuits" ZKP_WITH_KEY "ORDER BY circuit_type, version",
                            project, digest, json);
  });
}

base::Result<std::size_t> cancel_unfinished(Database& database, const ProjectKey& key,
                                            base::Time now) {
  constexpr const char* kSql =
      "WITH versions AS (SELECT id FROM circuits" ZKP_WITH_KEY
      ") "
      "SELECT id FROM tasks WHERE status IN ('assigned', 'running') AND circuit_id IN versions "
      "UNION ALL SELECT id FROM tasks WHERE status = 'pending' AND circuit_id IN versions LIMIT ?4";
  const Transition cancel = [&](task::TaskRecord& record) { return task::cancel(record, now); };
  const auto cancel_some = [&](DbConnection& c,
                               Notifications& notifications) -> base::Result<std::size_t> {
    ZKP_TRY(const auto ids, c.all<TaskId>(read_id, kSql, key.project, key.digest,
                                          key.verification_key_json, kCancelledAtOnce));
    for (const TaskId& id : ids) ZKP_CHECK(change_task(c, notifications, id, cancel));
    return ids.size();
  };
  for (std::size_t total = 0;;) {
    ZKP_TRY(const std::size_t count, database.write(cancel_some));
    if (count == 0) return total;
    total += count;
  }
}

}  // namespace zkp::cluster::store::sqlite
