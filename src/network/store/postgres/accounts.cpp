#include "network/store/postgres/accounts.h"

#include <fmt/format.h>

#include "base/pause.h"

namespace zkp::network::store::postgres {
namespace {

constexpr std::uint64_t kCountedAtOnce = 5000;
// While there is more to count, the short pause leaves the database time for tasks.
constexpr std::chrono::milliseconds kCountEvery{3000}, kCountMore{200};

constexpr Query kDeleteCircuits{
    "delete_circuits",
    "WITH deletion AS MATERIALIZED (SELECT * FROM delete_circuits($1, $2, $3, $4, $5)), "
    "logged AS (INSERT INTO audit_log (at, author, project, change) "
    "SELECT $5, $6::text, $1, $7::text FROM deletion WHERE outcome = 'deleted') "
    "SELECT outcome, unfinished FROM deletion"};
constexpr Query kDeletedCircuit{
    "deleted_circuit",
    "SELECT id, key_digest, verification_key_json, setup_kind FROM deleted_circuits "
    "WHERE (id = $1 OR key_digest = $1) AND (project = $2) IS TRUE "
    "ORDER BY circuit_type COLLATE \"C\", version LIMIT 1"};
constexpr Query kHoldings{
    "holdings",
    "SELECT * FROM (SELECT project, circuit_type, version, created_at, NULL AS deleted_at, "
    "0 AS file_bytes, circuit_digest, key_digest, program_digest FROM circuits "
    "WHERE version IS NOT NULL UNION ALL SELECT project, circuit_type, version, created_at, "
    "deleted_at, file_bytes, '', '', '' FROM deleted_circuits WHERE deleted_at >= $2) h "
    "WHERE $1::text IS NULL OR project = $1 "
    "ORDER BY project COLLATE \"C\", circuit_type COLLATE \"C\", version"};

// The commit waits neither for the disk nor for the standby: if it is lost, its tasks are uncounted again.
constexpr Query kCountUsage{
    "count_usage", "SELECT count_usage($1), set_config('synchronous_commit', 'off', true)"};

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
constexpr Query kUsageByDay{"usage_by_day", USAGE_BY("day")};
constexpr Query kUsageByCircuit{"usage_by_circuit", USAGE_BY(DAY("$2"))};
constexpr Query kUsageTotals{
    "usage_totals",
    "SELECT project COLLATE \"C\", substring(circuit_id FROM '^(?:.*:)?([^@/]+)'), " USAGE_SUMS
    " FROM usage_totals WHERE $2::text IS NULL OR project = $2 "
    "GROUP BY 1, 2 ORDER BY max(day) DESC, 1, 2 LIMIT $1"};
#undef USAGE_BY
#undef DAY
#undef USAGE_SUMS
constexpr Query kUnfinished{
    "unfinished",
    "SELECT n.tasks, n.memory_floor_bytes, c.memory_bytes, c.constraint_count, u.proofs, "
    "u.worker_ms, c.proof_system FROM (SELECT circuit_id, memory_floor_bytes, count(*) AS tasks "
    "FROM (SELECT circuit_id, memory_floor_bytes FROM queued_tasks UNION ALL "
    "SELECT circuit_id COLLATE \"C\", memory_floor_bytes FROM tasks "
    "WHERE status IN ('assigned', 'running')) t GROUP BY 1, 2) n "
    "JOIN circuits c ON c.id = n.circuit_id COLLATE \"default\", "
    "LATERAL (SELECT sum(proofs)::bigint AS proofs, sum(worker_ms)::bigint AS worker_ms "
    "FROM usage_totals WHERE circuit_id = n.circuit_id) u"};

// The columns after the first two.
Usage read_usage(const Rows& rows, int row) {
  return {rows.unsigned_number(row, 2), rows.unsigned_number(row, 3), rows.unsigned_number(row, 4),
          rows.unsigned_number(row, 5), rows.unsigned_number(row, 6)};
}

}  // namespace

Call delete_circuits(const Deletion& deletion) {
  std::vector<std::uint64_t> versions, sizes;
  for (const auto& [version, file_bytes] : deletion.versions) {
    versions.push_back(version);
    sizes.push_back(file_bytes);
  }
  Call call{&kDeleteCircuits, {}, Call::Turn::alone, {}};
  call.params.text(deletion.name.project.value)
      .text(deletion.name.name)
      .counts(versions)
      .counts(sizes)
      .time(deletion.at)
      .text(deletion.author.name)
      .text(deletion.audit_entry().change);
  return call;
}

base::Status read_deleted(const Rows& rows, const Deletion& deletion) {
  const std::string outcome = rows.text(0, 0);
  return deletion.check({.all_exist = outcome != "missing",
                         .leaves_no_current = outcome == "current",
                         .unfinished_tasks = rows.unsigned_number(0, 1)});
}

base::Result<Circuit> deleted_circuit(Connection& connection, const ProjectId& project,
                                      const std::string& id_or_digest) {
  ZKP_TRY(const Rows rows,
          connection.query(kDeletedCircuit, Params().text(id_or_digest).text(project.value)));
  if (rows.empty()) return no_deleted_circuit(id_or_digest);
  Circuit circuit{
      .id = {}, .key_digest = rows.text(0, 1), .verification_key_json = rows.text(0, 2)};
  ZKP_TRY(circuit.id, CircuitId::parse(rows.text(0, 0)));
  ZKP_TRY(circuit.setup_kind, statement::parse_setup_kind(rows.text(0, 3)));
  return circuit;
}

base::Result<std::vector<Holding>> holdings(Connection& connection,
                                            const std::optional<ProjectId>& project,
                                            base::Time since) {
  Params params;
  params.text_or_null(project ? project->value : "").time(since);
  ZKP_TRY(const Rows rows, connection.query(kHoldings, params));
  std::vector<Holding> all;
  for (int row = 0; row < rows.count(); ++row) {
    all.push_back(
        {.circuit = {{{rows.text(row, 0)}, rows.text(row, 1)}, rows.unsigned_number(row, 2)},
         .files = {rows.text(row, 6), rows.text(row, 7), rows.text(row, 8)},
         .created_at = rows.time(row, 3),
         .deleted_at = rows.optional_time(row, 4),
         .deleted_bytes = rows.unsigned_number(row, 5)});
    all.back().files.erase("");
  }
  return all;
}

base::Result<UsagePage> UsageBook::usage(const UsageFilter& filter) {
  UsagePage page{.rows = {}, .is_complete = catch_up()};
  Params params;
  params.text(filter.project.value);
  for (const Day day : {filter.first, filter.last, filter.after.day}) {
    params.number(day.time_since_epoch().count());
  }
  params.text(filter.after.circuit).count(filter.limit);
  ZKP_TRY(const Rows rows, pool_.use([&](Connection& connection) {
    return connection.query(filter.by_day ? kUsageByDay : kUsageByCircuit, params);
  }));
  for (int row = 0; row < rows.count(); ++row) {
    const Day day{std::chrono::days(rows.number(row, 0))};
    page.rows.emplace_back(UsageKey{day, rows.text(row, 1)}, read_usage(rows, row));
  }
  return page;
}

base::Result<std::vector<UsageTotal>> UsageBook::totals(std::size_t limit,
                                                        const std::optional<ProjectId>& project) {
  catch_up();
  ZKP_TRY(const Rows rows, pool_.use([&](Connection& connection) {
    return connection.query(kUsageTotals,
                            Params().count(limit).text_or_null(project ? project->value : ""));
  }));
  std::vector<UsageTotal> all;
  all.reserve(static_cast<std::size_t>(rows.count()));
  for (int row = 0; row < rows.count(); ++row) {
    all.push_back({{rows.text(row, 0)}, rows.text(row, 1), read_usage(rows, row)});
  }
  return all;
}

base::Result<std::vector<Backlog>> UsageBook::backlog() {
  catch_up();
  ZKP_TRY(const Rows rows, pool_.use([](Connection& c) { return c.query(kUnfinished); }));
  std::vector<UnfinishedTasks> all;
  all.reserve(static_cast<std::size_t>(rows.count()));
  for (int row = 0; row < rows.count(); ++row) {
    const auto at = [&](int column) { return rows.unsigned_number(row, column); };
    all.push_back({at(0), at(1), at(2), at(3), at(4), at(5), rows.text(row, 6)});
  }
  return backlog_of(all);
}

void UsageBook::keep_counting() {
  std::call_once(started_, [this] {
    thread_ = std::jthread([this](const std::stop_token& stop) { count_until(stop); });
  });
}

base::Result<bool> UsageBook::count_some() {
  ZKP_TRY(const Rows rows, pool_.write([](Connection& connection) {
    return connection.query(kCountUsage, Params().count(kCountedAtOnce));
  }));
  return rows.flag(0, 0);
}

bool UsageBook::catch_up() {
  const auto done = count_some();
  return done.ok() && *done;
}

void UsageBook::count_until(const std::stop_token& stop) {
  std::chrono::milliseconds pause = kCountEvery;
  while (base::pause(pause, stop)) {
    const auto done = count_some();
    pause = done.ok() && !*done ? kCountMore : kCountEvery;
  }
}

}  // namespace zkp::network::store::postgres
