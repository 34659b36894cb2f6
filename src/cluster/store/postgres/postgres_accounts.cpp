#include "cluster/store/postgres/parts.h"

namespace zkp::cluster::store::postgres {
namespace {

// All parts of a statement see the tables as they were before it.
constexpr PgQuery kAddApiKey{
    "add_api_key", "WITH added AS (INSERT INTO api_keys (" ZKP_API_KEY_COLUMNS
                   ") VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $12) ON CONFLICT (id) DO NOTHING "
                   "RETURNING id, created_at, project), "
                   "logged AS (INSERT INTO audit_log (at, author, project, change) "
                   "SELECT created_at, $10::text, project, $11::text FROM added) "
                   "SELECT id FROM added "
                   "UNION ALL SELECT id FROM api_keys WHERE id = $1 AND secret_hash = $4"};
constexpr PgQuery kApiKeys{"api_keys", "SELECT " ZKP_API_KEY_COLUMNS
                                       " FROM api_keys WHERE $1::text IS NULL OR project = $1 "
                                       "ORDER BY created_at, id COLLATE \"C\""};
constexpr PgQuery kRevokeApiKey{
    "revoke_api_key",
    "WITH revoked AS (UPDATE api_keys SET revoked_at = $2 WHERE id = $1 AND revoked_at IS NULL "
    "RETURNING project), logged AS (INSERT INTO audit_log (at, author, project, change) "
    "SELECT $2, $3::text, project, $4::text FROM revoked) SELECT id FROM api_keys WHERE id = $1"};
constexpr PgQuery kEndSession{
    "end_session",
    "WITH added AS (INSERT INTO ended_sessions VALUES ($1, $2, $3) ON CONFLICT DO NOTHING) "
    "DELETE FROM ended_sessions WHERE key_id = $1 AND expires_at < (SELECT expires_at "
    "FROM ended_sessions WHERE key_id = $1 ORDER BY expires_at DESC OFFSET $4::bigint - 1 LIMIT "
    "1)"};
constexpr PgQuery kHasEnded{"has_ended",
                            "SELECT 1 FROM ended_sessions WHERE key_id = $1 AND expires_at >= $2 "
                            "HAVING bool_or(id = $3) OR count(*) >= $4"};
constexpr PgQuery kAllowances{"allowances", "SELECT project, weight, most_slots FROM allowances"};
constexpr PgQuery kSetAllowance{"set_allowance",
                                "WITH changed AS (INSERT INTO allowances AS a VALUES ($1, $2, $3) "
                                "ON CONFLICT (project) DO UPDATE SET weight = $2, most_slots = $3 "
                                "WHERE (a.weight, a.most_slots) <> ($2, $3) RETURNING project) "
                                "INSERT INTO audit_log (at, author, project, change) "
                                "SELECT $4::timestamptz, $5::text, project, $6::text FROM changed"};
constexpr PgQuery kAuditLog{
    "audit_log",
    "SELECT at, author, project, change, id FROM audit_log "
    "WHERE ($1::text IS NULL OR project = $1) AND id < $2 ORDER BY id DESC LIMIT $3"};

#define USAGE_SUMS                                                                             \
  "sum(proofs)::bigint, sum(failed)::bigint, sum(cancelled)::bigint, sum(worker_ms)::bigint, " \
  "sum(input_bytes)::bigint"
#define DAY(number) "(date '1970-01-01' + " number "::bigint::integer)"
#define USAGE_BY(day)                                                               \
  "SELECT " day " - date '1970-01-01', circuit_id, " USAGE_SUMS                     \
  " FROM usage_days WHERE project = $1 AND day BETWEEN " DAY("$2") " AND " DAY(     \
      "$3") " AND (" day ", circuit_id) > (" DAY("$4") ", $5) GROUP BY " day        \
                                                       ", circuit_id ORDER BY " day \
                                                       ", circuit_id LIMIT $6"
constexpr PgQuery kUsageByDay{"usage_by_day", USAGE_BY("day")};
constexpr PgQuery kUsageByCircuit{"usage_by_circuit", USAGE_BY(DAY("$2"))};
constexpr PgQuery kUsageOfProjects{
    "usage_of_projects", "SELECT project, '', " USAGE_SUMS
                         " FROM usage_days "
                         "WHERE day BETWEEN " DAY("$1") " AND " DAY("$2") " GROUP BY project"};
constexpr PgQuery kUsageTotals{
    "usage_totals",
    "SELECT project COLLATE \"C\", substring(circuit_id FROM '^(?:.*:)?([^@/]+)'), " USAGE_SUMS
    " FROM usage_totals WHERE $2::text IS NULL OR project = $2 "
    "GROUP BY 1, 2 ORDER BY max(day) DESC, 1, 2 LIMIT $1"};
#undef USAGE_BY
#undef DAY
#undef USAGE_SUMS
constexpr PgQuery kHoldings{
    "holdings",
    "SELECT * FROM (SELECT project, circuit_type, version, created_at, NULL AS deleted_at, "
    "0 AS file_bytes, circuit_digest, key_digest, program_digest, references_digest FROM circuits "
    "WHERE version IS NOT NULL UNION ALL SELECT project, circuit_type, version, created_at, "
    "deleted_at, file_bytes, '', '', '', '' FROM deleted_circuits WHERE deleted_at >= $2) h "
    "WHERE $1::text IS NULL OR project = $1 "
    "ORDER BY project COLLATE \"C\", circuit_type COLLATE \"C\", version"};

Params project_or_null(const std::optional<ProjectId>& project) {
  return project ? Params().text(project->value) : Params().null();
}
Params params_of(const DashboardSession& session) {
  Params params;
  params.text(session.key_id).time(session.expires_at).text(session.id);
  params.count(AccountStore::kMaxEndedSessions);
  return params;
}
constexpr PgQuery kAddWorkerTime{"add_worker_time", "SELECT add_worker_time($1, $2, $3, $4)"};

class PostgresAccounts final : public AccountStore {
 public:
  explicit PostgresAccounts(PgDatabase& database) : database_(database) {}

  base::Status add_api_key(const ApiKey& key, const Author& author) override {
    Params params;
    params.text(key.id).text(key.project.value).text(name_of(key.role)).bytes(key.secret_hash);
    params.count(key.max_requests_per_second).count(key.max_pending_tasks).text(key.label);
    params.time(key.created_at).time(key.revoked_at);
    params.text(author.name).text(text_of_creation(key)).flag(key.sees_all_metrics);
    ZKP_TRY(const Rows rows, database_.writer.run(alone(kAddApiKey, params)));
    return rows.empty() ? api_key_id_is_taken() : base::Status();
  }
  base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) override {
    return database_.all<ApiKey>(read_api_key, kApiKeys, project_or_null(project));
  }
  base::Status revoke_api_key(const std::string& id, const Author& author,
                              base::Time now) override {
    Params params;
    params.text(id).time(now).text(author.name).text(text_of_revocation(id));
    ZKP_TRY(const Rows rows, database_.writer.run(alone(kRevokeApiKey, params)));
    return rows.empty() ? no_api_key(id) : base::Status();
  }

  base::Status end_session(const DashboardSession& session) override {
    ZKP_CHECK(database_.writer.run(alone(kEndSession, params_of(session))));
    return {};
  }
  base::Result<bool> has_ended(const DashboardSession& session) override {
    ZKP_TRY(const Rows rows, database_.pool.read(kHasEnded, params_of(session)));
    return !rows.empty();
  }

  base::Result<std::map<ProjectId, Allowance>> allowances() override {
    using Entry = std::pair<ProjectId, Allowance>;
    ZKP_TRY(const auto all, database_.all<Entry>(read_allowance, kAllowances));
    return std::map<ProjectId, Allowance>(all.begin(), all.end());
  }
  base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                             const Author& author, base::Time now) override {
    Params params;
    params.text(project.value).count(allowance.weight).count(allowance.max_slots);
    params.time(now).text(author.name).text(text_of_allowance(allowance));
    ZKP_CHECK(database_.writer.run(alone(kSetAllowance, params)));
    return {};
  }

  base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) override {
    return database_.all<AuditEntry>(
        read_audit_entry, kAuditLog,
        project_or_null(filter.project).number(filter.before).count(filter.limit));
  }

  base::Status add_worker_time(const ProjectId& project, const CircuitId& circuit,
                               base::Duration time, base::Time now) override {
    Params params;
    params.text(project.value).text(circuit.to_string()).number(time.count()).time(now);
    ZKP_CHECK(database_.pool.write_once(
        [&](PgConnection& c) { return c.query(kAddWorkerTime, params); }));
    return {};
  }
  base::Result<UsagePage> usage(const UsageFilter& filter) override {
    UsagePage page{.rows = {}, .is_complete = database_.usage_counter.catch_up()};
    Params params;
    params.text(filter.project.value);
    for (const Day day : {filter.first, filter.last, filter.after.day}) {
      params.number(day.time_since_epoch().count());
    }
    params.text(filter.after.circuit).count(filter.limit);
    using Entry = std::pair<UsageKey, Usage>;
    const PgQuery& query = filter.by_day ? kUsageByDay : kUsageByCircuit;
    ZKP_TRY(page.rows, database_.all<Entry>(read_usage_row, query, params));
    return page;
  }
  base::Result<ProjectsUsage> usage_of_projects(Day first, Day last) override {
    ProjectsUsage usage{.projects = {}, .is_complete = database_.usage_counter.catch_up()};
    Params params;
    params.number(first.time_since_epoch().count()).number(last.time_since_epoch().count());
    ZKP_TRY(const auto totals,
            database_.all<UsageTotal>(read_usage_total, kUsageOfProjects, params));
    for (const UsageTotal& total : totals) usage.projects[total.project] = total.usage;
    return usage;
  }
  base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project) override {
    database_.usage_counter.catch_up();
    return database_.all<UsageTotal>(
        read_usage_total, kUsageTotals,
        Params().count(limit).text_or_null(project ? project->value : ""));
  }
  base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                              base::Time since) override {
    return database_.all<Holding>(read_holding, kHoldings, project_or_null(project).time(since));
  }

 private:
  PgDatabase& database_;
};

}  // namespace

std::unique_ptr<AccountStore> make_accounts(PgDatabase& database) {
  return std::make_unique<PostgresAccounts>(database);
}

}  // namespace zkp::cluster::store::postgres
