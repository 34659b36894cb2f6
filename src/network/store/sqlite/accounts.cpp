#include "network/store/sqlite/accounts.h"

#include <type_traits>

#include <fmt/format.h>

#include "network/store/sqlite/access.h"
#include "network/store/sqlite/inventory.h"
#include "network/store/sqlite/rows.h"

namespace zkp::network::store::sqlite {
namespace {

// Calls `read`, a function T(), for each row.
template <class Read>
auto read_each(Query& query, Read read) -> base::Result<std::vector<std::invoke_result_t<Read>>> {
  std::vector<std::invoke_result_t<Read>> all;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return all;
    all.push_back(read());
  }
}

#define USAGE_SUMS "sum(proofs), sum(failed), sum(cancelled), sum(worker_ms), sum(input_bytes)"
// The columns after the first two.
Usage read_usage(const Query& row) {
  return {row.count(2), row.count(3), row.count(4), row.count(5), row.count(6)};
}

base::Result<Deletion::Facts> facts_for(Connection& connection, const Deletion& deletion) {
  Query query(connection,
              "SELECT c.version, c.version IS n.version, "
              "(SELECT count(*) FROM tasks WHERE circuit_id = c.id AND status = 'pending') + "
              "(SELECT count(*) FROM tasks WHERE circuit_id = c.id "
              "AND status IN ('assigned', 'running')) "
              "FROM live_circuits c LEFT JOIN circuit_names n USING (project, circuit_type) "
              "WHERE c.project = ? AND c.circuit_type = ?");
  query.bind(deletion.name.project.value).bind(deletion.name.name);
  ZKP_TRY(const auto versions, read_each(query, [&] {
            return Deletion::Version{query.count(0), query.number(1) != 0, query.count(2)};
          }));
  return deletion.facts_of(versions);
}

}  // namespace

base::Status delete_circuits(Connection& connection, const Deletion& deletion) {
  ZKP_TRY(const Deletion::Facts facts, facts_for(connection, deletion));
  ZKP_CHECK(deletion.check(facts));
#define OF_VERSION " WHERE project = ? AND circuit_type = ? AND version = ?"
  const auto& [project, name] = deletion.name;
  for (const auto& [version, file_bytes] : deletion.versions) {
    ZKP_TRY(const Circuit circuit,
            find_circuit(connection, statement::RegisteredCircuit{deletion.name, version}));
    ZKP_CHECK(remove_files(connection, circuit));
    const std::string id = circuit.id.to_string();
    Query end_uploads(connection,
                      "DELETE FROM uploads WHERE project = ? AND circuit_id = ? "
                      "AND NOT EXISTS (SELECT 1 FROM tasks WHERE tasks.id = uploads.id)");
    ZKP_CHECK(end_uploads.bind(project.value).bind(id).run());
    Query update(
        connection,
        "UPDATE circuits SET inputs_json = '[]', deleted_at = ?, file_bytes = ?" OF_VERSION);
    update.bind(deletion.at).bind(file_bytes);
    ZKP_CHECK(update.bind(project.value).bind(name).bind(version).run());
    Query unname(connection, "DELETE FROM circuit_names" OF_VERSION);
    ZKP_CHECK(unname.bind(project.value).bind(name).bind(version).run());
  }
#undef OF_VERSION
  return log_change(connection, deletion.audit_entry());
}

base::Status check_not_deleted(Connection& connection, const CircuitId& id) {
  const std::string id_text = id.to_string();
  Query query(connection, "SELECT 1 FROM circuits WHERE id = ? AND deleted_at IS NOT NULL");
  ZKP_TRY(const bool is_deleted, query.bind(id_text).next());
  return is_deleted ? circuit_was_deleted(id) : base::Status();
}

base::Result<Circuit> deleted_circuit(Connection& connection, const ProjectId& project,
                                      const std::string& id_or_digest) {
  Query query(connection,
              "SELECT id, key_digest, verification_key_json, setup_kind FROM circuits "
              "WHERE (id = ?1 OR key_digest = ?1 AND ready = 1) AND +project = ?2 "
              "AND deleted_at IS NOT NULL ORDER BY circuit_type, version LIMIT 1");
  ZKP_TRY(const bool there, query.bind(id_or_digest).bind(project.value).next());
  if (!there) return no_deleted_circuit(id_or_digest);
  Circuit circuit{.id = {}, .key_digest = query.text(1), .verification_key_json = query.text(2)};
  ZKP_TRY(circuit.id, CircuitId::parse(query.text(0)));
  ZKP_TRY(circuit.setup_kind, statement::parse_setup_kind(query.text(3)));
  return circuit;
}

base::Result<std::vector<Holding>> holdings(Connection& connection,
                                            const std::optional<ProjectId>& project,
                                            base::Time since) {
  Query query(connection,
              "SELECT project, circuit_type, version, created_at, deleted_at, file_bytes, "
              "circuit_digest, key_digest, program_digest FROM circuits "
              "WHERE version IS NOT NULL AND (deleted_at IS NULL OR deleted_at >= ?) "
              "AND project = coalesce(?, project) ORDER BY project, circuit_type, version");
  query.bind(since);
  project ? query.bind(project->value) : query.bind_null();
  return read_each(query, [&] {
    Holding holding{.circuit = {{{query.text(0)}, query.text(1)}, query.count(2)},
                    .files = {},
                    .created_at = query.time(3),
                    .deleted_at = query.optional_time(4),
                    .deleted_bytes = query.count(5)};
    if (!holding.deleted_at) holding.files = {query.text(6), query.text(7), query.text(8)};
    holding.files.erase("");
    return holding;
  });
}

base::Status count_usage(Connection& connection, const std::string& task_id) {
  return Query(connection,
               "INSERT INTO usage_days SELECT project, day, circuit_id, proofs, failed, cancelled, "
               "worker_ms, input_bytes FROM task_usage WHERE id = ? ON CONFLICT DO UPDATE SET "
               "proofs = proofs + excluded.proofs, failed = failed + excluded.failed, "
               "cancelled = cancelled + excluded.cancelled, "
               "worker_ms = worker_ms + excluded.worker_ms, "
               "input_bytes = input_bytes + excluded.input_bytes")
      .bind(task_id)
      .run();
}

base::Result<UsagePage> usage(Connection& connection, const UsageFilter& filter) {
  Query query(connection,
              "SELECT iif(?1, day, ?3) AS row_day, circuit_id, " USAGE_SUMS
              " FROM usage_days WHERE project = ?2 AND day BETWEEN ?3 AND ?4 "
              "AND (row_day, circuit_id) > (?5, ?6) GROUP BY 1, 2 ORDER BY 1, 2 LIMIT ?7");
  query.bind(filter.by_day ? 1 : 0).bind(filter.project.value);
  for (const Day day : {filter.first, filter.last, filter.after.day}) {
    query.bind(std::int64_t{day.time_since_epoch().count()});
  }
  query.bind(filter.after.circuit).bind(std::uint64_t{filter.limit});
  ZKP_TRY(auto rows, read_each(query, [&] {
            const Day day{std::chrono::days(query.number(0))};
            return std::pair(UsageKey{day, query.text(1)}, read_usage(query));
          }));
  return UsagePage{std::move(rows)};
}

base::Result<std::vector<UsageTotal>> usage_totals(Connection& connection, std::size_t limit,
                                                   const std::optional<ProjectId>& project) {
  Query query(connection, "SELECT u.project, c.circuit_type, " USAGE_SUMS
                          " FROM usage_days u JOIN circuits c ON c.id = u.circuit_id "
                          "WHERE u.project = coalesce(?, u.project) "
                          "GROUP BY 1, 2 ORDER BY max(day) DESC, 1, 2 LIMIT ?");
  project ? query.bind(project->value) : query.bind_null();
  query.bind(std::uint64_t{limit});
  return read_each(query,
                   [&] { return UsageTotal{{query.text(0)}, query.text(1), read_usage(query)}; });
}
#undef USAGE_SUMS

base::Result<std::vector<Backlog>> backlog(Connection& connection) {
  Query query(connection,
              "SELECT n.tasks, n.memory_floor_bytes, c.memory_bytes, c.constraint_count, u.proofs, "
              "u.worker_ms, c.proof_system FROM (SELECT *, count(*) AS tasks FROM ("
              "SELECT circuit_id, memory_floor_bytes FROM tasks WHERE status = 'pending' UNION ALL "
              "SELECT circuit_id, memory_floor_bytes FROM tasks "
              "WHERE status IN ('assigned', 'running')) GROUP BY 1, 2) n "
              "JOIN circuits c ON c.id = n.circuit_id LEFT JOIN (SELECT circuit_id, "
              "sum(proofs) AS proofs, sum(worker_ms) AS worker_ms FROM usage_days GROUP BY 1) u "
              "ON u.circuit_id = c.id");
  ZKP_TRY(const auto unfinished, read_each(query, [&] {
            return UnfinishedTasks{query.count(0), query.count(1), query.count(2), query.count(3),
                                   query.count(4), query.count(5), query.text(6)};
          }));
  return backlog_of(unfinished);
}

}  // namespace zkp::network::store::sqlite
