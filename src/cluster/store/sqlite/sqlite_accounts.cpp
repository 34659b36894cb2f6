#include "cluster/store/sqlite/sqlite_accounts.h"

#include "cluster/store/sqlite/parts.h"

namespace zkp::cluster::store::sqlite {
namespace {

#define USAGE_SUMS "sum(proofs), sum(failed), sum(cancelled), sum(worker_ms), sum(input_bytes)"

std::int64_t day_number(Day day) { return day.time_since_epoch().count(); }

base::Status add_usage(DbConnection& connection, const ProjectId& project, const CircuitId& circuit,
                       base::Time time, const Usage& usage) {
  return connection.run(
      "INSERT INTO usage_days VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET "
      "proofs = proofs + excluded.proofs, failed = failed + excluded.failed, "
      "cancelled = cancelled + excluded.cancelled, worker_ms = worker_ms + excluded.worker_ms, "
      "input_bytes = input_bytes + excluded.input_bytes",
      project, day_number(day_of(time)), circuit.to_string(), usage.proofs, usage.failed,
      usage.cancelled, usage.worker_ms, usage.input_bytes);
}

class SqliteAccounts final : public AccountStore {
 public:
  explicit SqliteAccounts(Database& database) : database_(database) {}

  base::Status add_api_key(const ApiKey& key, const Author& author) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_CHECK(c.run("INSERT INTO api_keys (" ZKP_API_KEY_COLUMNS
                      ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO NOTHING",
                      key.id, key.project, name_of(key.role), key.secret_hash,
                      key.max_requests_per_second, key.max_pending_tasks, key.label, key.created_at,
                      key.revoked_at, key.sees_all_metrics));
      if (c.changed())
        return log_change(c, {key.created_at, author, key.project, text_of_creation(key)});
      ZKP_TRY(const auto same_keys,
              c.number("SELECT 1 FROM api_keys WHERE id = ? AND secret_hash = ?", key.id,
                       key.secret_hash));
      return same_keys > 0 ? base::Status() : api_key_id_is_taken();
    });
  }
  base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) override {
    return database_.all<ApiKey>(read_api_key,
                                 "SELECT " ZKP_API_KEY_COLUMNS
                                 " FROM api_keys WHERE project = coalesce(?, project) "
                                 "ORDER BY created_at, id",
                                 project);
  }
  base::Status revoke_api_key(const std::string& id, const Author& author,
                              base::Time now) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_TRY(const auto project,
              c.first<std::string>(read_text, "SELECT project FROM api_keys WHERE id = ?", id));
      if (!project) return no_api_key(id);
      ZKP_CHECK(
          c.run("UPDATE api_keys SET revoked_at = ? WHERE id = ? AND revoked_at IS NULL", now, id));
      if (!c.changed()) return {};
      return log_change(c, {now, author, {*project}, text_of_revocation(id)});
    });
  }

  base::Status end_session(const DashboardSession& session) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_CHECK(c.run("INSERT INTO ended_sessions VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                      session.key_id, session.expires_at, session.id));
      return c.run(
          "DELETE FROM ended_sessions WHERE key_id = ?1 AND expires_at < (SELECT expires_at "
          "FROM ended_sessions WHERE key_id = ?1 ORDER BY expires_at DESC LIMIT 1 OFFSET ?2 - 1)",
          session.key_id, kMaxEndedSessions);
    });
  }
  base::Result<bool> has_ended(const DashboardSession& session) override {
    return database_.read([&](DbConnection& c) -> base::Result<bool> {
      ZKP_TRY(const auto ended,
              c.number("SELECT total(id = ?3) > 0 OR count(*) >= ?4 FROM ended_sessions "
                       "WHERE key_id = ?1 AND expires_at >= ?2",
                       session.key_id, session.expires_at, session.id, kMaxEndedSessions));
      return ended > 0;
    });
  }

  base::Result<std::map<ProjectId, Allowance>> allowances() override {
    using Entry = std::pair<ProjectId, Allowance>;
    ZKP_TRY(
        const auto all,
        database_.all<Entry>(read_allowance, "SELECT project, weight, most_slots FROM allowances"));
    return std::map<ProjectId, Allowance>(all.begin(), all.end());
  }
  base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                             const Author& author, base::Time now) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_CHECK(
          c.run("INSERT INTO allowances VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE "
                "SET weight = ?2, most_slots = ?3 WHERE (weight, most_slots) <> (?2, ?3)",
                project, allowance.weight, allowance.max_slots));
      if (!c.changed()) return {};
      return log_change(c, {now, author, project, text_of_allowance(allowance)});
    });
  }

  base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) override {
    return database_.all<AuditEntry>(
        read_audit_entry,
        "SELECT at, author, project, change, id FROM audit_log "
        "WHERE project = coalesce(?, project) AND id < ? ORDER BY id DESC LIMIT ?",
        filter.project, filter.before, filter.limit);
  }

  base::Status add_worker_time(const ProjectId& project, const CircuitId& circuit,
                               base::Duration time, base::Time now) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      const auto ms = static_cast<std::uint64_t>(time.count());
      ZKP_CHECK(add_usage(c, project, circuit, now, {.worker_ms = ms}));
      return c.run(
          "INSERT INTO background_totals VALUES (?1, ?2) "
          "ON CONFLICT DO UPDATE SET worker_ms = worker_ms + ?2",
          circuit.to_string(), ms);
    });
  }
  base::Result<UsagePage> usage(const UsageFilter& filter) override {
    using Entry = std::pair<UsageKey, Usage>;
    constexpr const char* kSql =
        "SELECT iif(?1, day, ?3) AS row_day, circuit_id, " USAGE_SUMS
        " FROM usage_days WHERE project = ?2 AND day BETWEEN ?3 AND ?4 "
        "AND (row_day, circuit_id) > (?5, ?6) GROUP BY 1, 2 ORDER BY 1, 2 LIMIT ?7";
    ZKP_TRY(auto rows,
            database_.all<Entry>(read_usage_row, kSql, filter.by_day, filter.project,
                                 day_number(filter.first), day_number(filter.last),
                                 day_number(filter.after.day), filter.after.circuit, filter.limit));
    return UsagePage{std::move(rows)};
  }
  base::Result<ProjectsUsage> usage_of_projects(Day first, Day last) override {
    constexpr const char* kSql =
        "SELECT project, '', " USAGE_SUMS " FROM usage_days WHERE day BETWEEN ? AND ? GROUP BY 1";
    ZKP_TRY(const auto totals,
            database_.all<UsageTotal>(read_usage_total, kSql, day_number(first), day_number(last)));
    ProjectsUsage usage;
    for (const UsageTotal& total : totals) usage.projects[total.project] = total.usage;
    return usage;
  }
  base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project) override {
    return database_.all<UsageTotal>(read_usage_total,
                                     "SELECT u.project, c.circuit_type, " USAGE_SUMS
                                     " FROM usage_days u JOIN circuits c ON c.id = u.circuit_id "
                                     "WHERE u.project = coalesce(?, u.project) "
                                     "GROUP BY 1, 2 ORDER BY max(day) DESC, 1, 2 LIMIT ?",
                                     project, limit);
  }
  base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                              base::Time since) override {
    return database_.all<Holding>(
        read_holding,
        "SELECT project, circuit_type, version, created_at, deleted_at, file_bytes, "
        "circuit_digest, key_digest, program_digest, references_digest FROM circuits "
        "WHERE version IS NOT NULL AND (deleted_at IS NULL OR deleted_at >= ?) "
        "AND project = coalesce(?, project) ORDER BY project, circuit_type, version",
        since, project);
  }

 private:
  Database& database_;
};

#undef USAGE_SUMS

}  // namespace

std::unique_ptr<AccountStore> make_accounts(Database& database) {
  return std::make_unique<SqliteAccounts>(database);
}

base::Status log_change(DbConnection& connection, const AuditEntry& entry) {
  return connection.run("INSERT INTO audit_log (at, author, project, change) VALUES (?, ?, ?, ?)",
                        entry.at, entry.author.name, entry.project, entry.change);
}

base::Status count_usage(DbConnection& connection, const task::TaskRecord& record) {
  const task::Task& task = record.task;
  ZKP_ASSERT(task.finished_at.has_value());
  return add_usage(connection, task.project, task.statement.circuit, *task.finished_at,
                   usage_of(record));
}

}  // namespace zkp::cluster::store::sqlite
