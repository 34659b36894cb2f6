#include "network/store/sqlite/rows.h"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

namespace zkp::network::store::sqlite {
namespace {

using base::Error;
using base::ErrorCode;
using base::Time;
using task::Status;
using task::Task;

// Macros, because only literals can be concatenated at compile time.
#define TASK_COLUMNS                                                                           \
  "t.id, t.project, t.circuit_id, t.status, t.priority, t.max_attempts, t.attempt, "           \
  "t.failures, t.worker_id, t.progress, t.created_at, t.not_before, t.deadline_at, "           \
  "t.assigned_at, t.started_at, t.finished_at, t.memory_floor_bytes, t.proof_json, "           \
  "t.public_signals_json, t.circuit_digest, t.key_digest, t.failure_code, t.failure_message, " \
  "t.input_bytes, t.input_kind, t.receipt, t.traceparent, t.losses, t.is_of_visitor, "         \
  "ifnull(t.has_upload, t.input_kind <> 'signals')"
constexpr int kTaskColumns = 30;  // their number, which is the index of the next column

#define CIRCUIT_COLUMNS_WITH(verification_key, inputs)                                   \
  "c.id, c.ready, c.proven, EXISTS (SELECT 1 FROM circuit_names n "                      \
  "WHERE n.project = c.project AND n.circuit_type = c.circuit_type "                     \
  "AND n.version = c.version), c.circuit_digest, c.key_digest, "                         \
  "c.program_digest, " verification_key                                                  \
  ", c.setup_kind, c.constraint_count, c.memory_bytes, c.failure, c.created_at, " inputs \
  ", c.proof_system, c.wire_count"
#define CIRCUIT_COLUMNS CIRCUIT_COLUMNS_WITH("c.verification_key_json", "c.inputs_json")
// Lists leave out the columns that can be large: see Store::circuits_of().
#define LISTED_CIRCUIT_COLUMNS CIRCUIT_COLUMNS_WITH("''", "'[]'")

std::int64_t row_limit(std::size_t limit) {
  constexpr auto kMax = static_cast<std::size_t>(std::numeric_limits<std::int64_t>::max());
  return static_cast<std::int64_t>(std::min(limit, kMax));
}

base::Result<Task> task_of(const Query& row) {
  Task task;
  ZKP_TRY(task.id, TaskId::parse(row.text(0)));
  task.project = {row.text(1)};
  ZKP_TRY(task.statement.circuit, CircuitId::parse(row.text(2)));
  ZKP_TRY(task.status, task::parse_status(row.text(3)));
  task.priority = static_cast<int>(row.number(4));
  task.max_attempts = static_cast<int>(row.number(5));
  task.attempt = {row.count(6)};
  task.failures = static_cast<int>(row.number(7));
  task.worker = {row.text(8)};
  task.progress = row.real(9);
  task.created_at = row.time(10);
  task.not_before = row.time(11);
  task.deadline_at = row.optional_time(12);
  task.assigned_at = row.optional_time(13);
  task.started_at = row.optional_time(14);
  task.finished_at = row.optional_time(15);
  task.memory_floor_bytes = row.count(16);
  if (!row.is_null(17)) task.proof = {row.text(17), row.text(18), row.text(25)};
  task.circuit_digest = row.text(19);
  task.key_digest = row.text(20);
  if (!row.is_null(21)) {
    ZKP_TRY(const task::FailureCode code, task::parse_failure_code(row.text(21)));
    task.failure = {code, row.text(22)};
  }
  task.input_bytes = row.count(23);
  ZKP_TRY(task.statement.inputs, statement::parse_input_kind(row.text(24)));
  task.trace = base::Trace::parse(row.text(26)).value_or(base::Trace());
  task.losses = static_cast<int>(row.number(27));
  task.is_of_visitor = row.number(28) != 0;
  task.has_upload = row.number(29) != 0;
  return task;
}

// data_loss if the row contains values that no store writes.
base::Result<Task> read_task(const Query& row) {
  auto task = task_of(row);
  if (task) return task;
  return Error{ErrorCode::data_loss, "database: tasks: " + task.error().message};
}

base::Result<Circuit> circuit_of(const Query& row) {
  Circuit circuit;
  ZKP_TRY(circuit.id, CircuitId::parse(row.text(0)));
  circuit.ready = row.number(1) != 0;
  circuit.proven = row.number(2) != 0;
  circuit.current = row.number(3) != 0;
  circuit.circuit_digest = row.text(4);
  circuit.key_digest = row.text(5);
  circuit.program_digest = row.text(6);
  circuit.verification_key_json = row.text(7);
  ZKP_TRY(circuit.setup_kind, statement::parse_setup_kind(row.text(8)));
  circuit.constraint_count = row.count(9);
  circuit.memory_bytes = row.count(10);
  circuit.failure = row.text(11);
  circuit.created_at = row.time(12);
  ZKP_TRY(circuit.inputs, statement::parse_input_signals(row.text(13)));
  circuit.proof_system = row.text(14);
  circuit.wire_count = row.count(15);
  return circuit;
}

base::Result<Circuit> read_circuit(const Query& row) {
  auto circuit = circuit_of(row);
  if (circuit) return circuit;
  return Error{ErrorCode::data_loss, "database: circuits: " + circuit.error().message};
}

base::Result<std::vector<Task>> read_tasks(Query& query) {
  std::vector<Task> tasks;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return tasks;
    ZKP_TRY(Task task, read_task(query));
    tasks.push_back(std::move(task));
  }
}

base::Status read_queued(Query& query, std::vector<task::QueuedTask>& heads) {
  constexpr int kAt = kTaskColumns;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return {};
    ZKP_TRY(Task task, read_task(query));
    heads.push_back({std::move(task),
                     query.number(kAt) != 0,
                     query.text(kAt + 1),
                     query.count(kAt + 2),
                     {query.count(kAt + 3), query.count(kAt + 4)},
                     query.text(kAt + 5)});
  }
}

base::Result<std::vector<Circuit>> read_circuits(Query& query) {
  std::vector<Circuit> circuits;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return circuits;
    ZKP_TRY(Circuit circuit, read_circuit(query));
    circuits.push_back(std::move(circuit));
  }
}

base::Result<Circuit> read_only_circuit(Query& query, const std::string& name) {
  ZKP_TRY(const bool there, query.next());
  if (there) return read_circuit(query);
  return Error{ErrorCode::not_found, fmt::format("there is no {}", name)};
}

std::size_t* count_of(Counts& counts, Status status) {
  switch (status) {
    case Status::pending:
      return &counts.pending;
    case Status::assigned:
      return &counts.assigned;
    case Status::running:
      return &counts.running;
    case Status::completed:
      return &counts.completed;
    case Status::failed:
      return &counts.failed;
    case Status::cancelled:
      return &counts.cancelled;
  }
  ZKP_ASSERT(false);
}

}  // namespace

base::Result<Task> find_task(Connection& connection, const TaskId& id) {
  const std::string id_text = id.to_string();
  Query query(connection, "SELECT " TASK_COLUMNS " FROM tasks t WHERE t.id = ?");
  ZKP_TRY(const bool there, query.bind(id_text).next());
  if (there) return read_task(query);
  return Error{ErrorCode::not_found, fmt::format("there is no task {}", id_text)};
}

base::Result<std::optional<Earlier>> find_earlier(Connection& connection, const ProjectId& project,
                                                  const std::string& idempotency_key) {
  Query query(connection, "SELECT " TASK_COLUMNS
                          ", t.request_digest FROM tasks t "
                          "WHERE t.project = ? AND t.idempotency_key = ?");
  ZKP_TRY(const bool there, query.bind(project.value).bind(idempotency_key).next());
  if (!there) return std::optional<Earlier>();
  ZKP_TRY(Task task, read_task(query));
  return std::optional<Earlier>({std::move(task), query.text(kTaskColumns)});
}

base::Result<Standing> standing(Connection& connection, const ProjectId& project,
                                const std::vector<std::string>& idempotency_keys) {
  Standing found;
  ZKP_TRY(const Counts counts, count_tasks(connection));
  found.pending.of_all = counts.pending;
  ZKP_TRY(found.pending.of_project, pending_of(connection, project));
  for (const std::string& key : idempotency_keys) {
    ZKP_TRY(auto earlier, find_earlier(connection, project, key));
    if (earlier) found.earlier[key] = *std::move(earlier);
  }
  return found;
}

base::Result<std::vector<Task>> list_tasks(Connection& connection, const TaskFilter& filter) {
  // Each combination of filters has its own statement, so that SQLite can use the best index.
#define LIST(conditions)                                                             \
  "SELECT " TASK_COLUMNS " FROM tasks t WHERE t.project = ? AND t.id < ?" conditions \
  " ORDER BY t.id DESC LIMIT ?"
  const bool by_type = !filter.circuit_type.empty();
  const char* sql = filter.status ? (by_type ? LIST(" AND t.status = ? AND t.circuit_type = ?")
                                             : LIST(" AND t.status = ?"))
                                  : (by_type ? LIST(" AND t.circuit_type = ?") : LIST(""));
#undef LIST
  const std::string before = filter.before ? filter.before->to_string() : "g";  // after all ids
  Query query(connection, sql);
  query.bind(filter.project.value).bind(before);
  if (filter.status) query.bind(task::name_of(*filter.status));
  if (by_type) query.bind(filter.circuit_type);
  query.bind(row_limit(filter.limit));
  return read_tasks(query);
}

base::Result<std::vector<Task>> tasks_in_flight(Connection& connection) {
  Query query(connection, "SELECT " TASK_COLUMNS
                          " FROM tasks t WHERE t.status IN ('assigned', 'running') ORDER BY t.id");
  return read_tasks(query);
}

base::Result<std::vector<task::QueuedTask>> queue_heads(
    Connection& connection, std::size_t limit, base::Time now,
    const std::optional<task::Abilities>& abilities) {
#define QUEUED "FROM tasks t INDEXED BY queued_in_order WHERE t.status = 'pending' AND "
#define QUEUE "t.project, t.circuit_id, t.memory_floor_bytes"
  std::vector<task::QueuedTask> heads;
  std::string project, circuit;
  std::int64_t floor = 0;
  while (true) {
    {  // Jumps to the next queue in the index.
      Query next(connection, "SELECT t.*, c.proof_system, c.memory_bytes FROM (SELECT " QUEUE
                             " " QUEUED "(" QUEUE ") >= (?, ?, ? + 1) ORDER BY " QUEUE
                             " LIMIT 1) t JOIN circuits c ON c.id = t.circuit_id");
      ZKP_TRY(const bool there, next.bind(project).bind(circuit).bind(floor).next());
      if (!there) break;
      std::tie(project, circuit, floor) = std::tuple(next.text(0), next.text(1), next.number(2));
      const std::uint64_t needed = task::min_memory_bytes(next.count(4), next.count(2));
      if (abilities && !task::can_run(*abilities, next.text(3), needed)) continue;
    }
    Query first(connection, "SELECT " TASK_COLUMNS
                ", c.ready, c.key_digest, c.memory_bytes, ifnull(a.weight, 1), ifnull(a.most_slots, 0), "
                "c.proof_system "
                "FROM (SELECT * " QUEUED "(" QUEUE ") = (?1, ?2, ?3) AND " ZKP_IS_DUE("?4")
                " ORDER BY t.queue_rank, t.id LIMIT ?5) t "
                "JOIN circuits c ON c.id = ?2 LEFT JOIN allowances a ON a.project = ?1");
    first.bind(project).bind(circuit).bind(floor).bind(now).bind(row_limit(limit));
    ZKP_CHECK(read_queued(first, heads));
  }
#undef QUEUE
#undef QUEUED
  std::ranges::sort(heads, {}, [](const task::QueuedTask& head) { return place_of(head.task); });
  return heads;
}

base::Result<std::optional<Time>> next_due(Connection& connection, Time now) {
  Query query(connection,
              "SELECT min(at) FROM ("
              "SELECT min(deadline_at) AS at FROM tasks "
              "WHERE finished_at IS NULL AND deadline_at IS NOT NULL UNION ALL "
              "SELECT min(not_before) FROM tasks WHERE status = 'pending' AND not_before > ?)");
  ZKP_CHECK(query.bind(now).next());
  return query.optional_time(0);
}

base::Result<Counts> count_tasks(Connection& connection) {
  Counts counts;
  Query query(connection, "SELECT status, tasks FROM task_counts");
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return counts;
    ZKP_TRY(const Status status, task::parse_status(query.text(0)));
    *count_of(counts, status) = query.count(1);
  }
}

// The order of the ids is the order of submission.
base::Result<std::optional<Time>> oldest_pending(Connection& connection) {
  Query query(connection,
              "SELECT created_at FROM tasks INDEXED BY queued_by_id "
              "WHERE status = 'pending' ORDER BY id LIMIT 1");
  ZKP_TRY(const bool there, query.next());
  if (!there) return std::optional<Time>();
  return query.optional_time(0);
}

base::Result<std::uint64_t> pending_of(Connection& connection, const ProjectId& project) {
  Query query(connection, "SELECT ifnull(sum(tasks), 0) FROM queued_counts WHERE project = ?");
  ZKP_CHECK(query.bind(project.value).next());
  return query.count(0);
}

base::Result<base::Bytes> find_inputs(Connection& connection, const TaskId& id) {
  const std::string id_text = id.to_string();
  Query query(connection, "SELECT sealed FROM task_inputs WHERE task_id = ?");
  ZKP_TRY(const bool there, query.bind(id_text).next());
  if (there) return query.bytes(0);
  return Error{ErrorCode::not_found, fmt::format("there are no inputs of task {}", id_text)};
}

base::Result<statement::ExpectedSignals> find_expected(Connection& connection, const TaskId& id) {
  const std::string id_text = id.to_string();
  Query query(connection, "SELECT expected_signals FROM task_inputs WHERE task_id = ?");
  ZKP_TRY(const bool there, query.bind(id_text).next());
  if (there) return statement::ExpectedSignals{query.text(0)};
  return Error{ErrorCode::not_found, fmt::format("there are no inputs of task {}", id_text)};
}

base::Result<std::vector<Store::AttemptRecord>> attempts_of(Connection& connection,
                                                            const TaskId& id) {
  const std::string id_text = id.to_string();
  Query query(connection,
              "SELECT attempt, worker_id, term, assigned_at, started_at, ended_at, outcome "
              "FROM attempts WHERE task_id = ? ORDER BY attempt");
  query.bind(id_text);
  std::vector<Store::AttemptRecord> records;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return records;
    records.push_back({.attempt = {query.count(0)},
                       .worker = {query.text(1)},
                       .term = {query.count(2)},
                       .assigned_at = query.time(3),
                       .started_at = query.optional_time(4),
                       .ended_at = query.optional_time(5),
                       .outcome = query.text(6)});
  }
}

base::Result<Circuit> find_circuit(Connection& connection, const CircuitId& id) {
  const std::string id_text = id.to_string();
  Query query(connection, "SELECT " CIRCUIT_COLUMNS " FROM live_circuits c WHERE id = ?");
  query.bind(id_text);
  return read_only_circuit(query, "circuit " + id_text);
}

base::Result<Circuit> find_circuit_by_key(Connection& connection, const ProjectId& project,
                                          const std::string& key_digest) {
  Query query(connection, "SELECT " CIRCUIT_COLUMNS
                          " FROM live_circuits c WHERE key_digest = ? AND ready = 1 "
                          "AND project IN ('', ?) ORDER BY failure <> '', id LIMIT 1");
  query.bind(key_digest).bind(project.value);
  return read_only_circuit(query, "key " + key_digest);
}

base::Result<std::vector<Circuit>> circuits_of(Connection& connection, const CircuitName& name,
                                               std::size_t limit) {
  Query query(connection, "SELECT " LISTED_CIRCUIT_COLUMNS
                          " FROM live_circuits c WHERE project = ? AND circuit_type = ? "
                          "ORDER BY version DESC, created_at DESC, id DESC LIMIT ?");
  query.bind(name.project.value).bind(name.name).bind(row_limit(limit));
  ZKP_TRY(auto circuits, read_circuits(query));
  std::ranges::reverse(circuits);
  return circuits;
}

base::Result<Circuit> current_circuit(Connection& connection, const CircuitName& name) {
  Query query(connection,
              "SELECT " CIRCUIT_COLUMNS
              " FROM circuit_names m JOIN circuits c USING (project, circuit_type, version) "
              "WHERE m.project = ? AND m.circuit_type = ?");
  query.bind(name.project.value).bind(name.name);
  return read_only_circuit(query, "circuit " + name.name);
}

base::Result<std::vector<Circuit>> registered_circuits(Connection& connection,
                                                       const CircuitName& after,
                                                       std::size_t limit) {
  Query query(
      connection,
      "SELECT " LISTED_CIRCUIT_COLUMNS
      " FROM live_circuits c WHERE c.project = ? AND c.circuit_type > ? AND c.version = coalesce("
      "(SELECT n.version FROM circuit_names n "
      "WHERE n.project = c.project AND n.circuit_type = c.circuit_type), "
      "(SELECT max(l.version) FROM live_circuits l "
      "WHERE l.project = c.project AND l.circuit_type = c.circuit_type)) "
      "ORDER BY c.circuit_type LIMIT ?");
  query.bind(after.project.value).bind(after.name).bind(row_limit(limit));
  return read_circuits(query);
}

base::Result<std::optional<Circuit>> find_files(Connection& connection, const CircuitName& name,
                                                const Circuit& circuit) {
  Query query(connection, "SELECT " CIRCUIT_COLUMNS
                          " FROM live_circuits c WHERE project = ? AND circuit_type = ? "
                          "AND circuit_digest = ? AND key_digest = ? AND program_digest = ?");
  query.bind(name.project.value)
      .bind(name.name)
      .bind(circuit.circuit_digest)
      .bind(circuit.key_digest)
      .bind(circuit.program_digest);
  ZKP_TRY(const bool there, query.next());
  if (!there) return std::optional<Circuit>();
  ZKP_TRY(Circuit found, read_circuit(query));
  return std::optional(std::move(found));
}

base::Result<std::uint64_t> last_version(Connection& connection, const CircuitName& name) {
  Query query(
      connection,
      "SELECT coalesce(max(version), 0) FROM circuits WHERE project = ? AND circuit_type = ?");
  ZKP_CHECK(query.bind(name.project.value).bind(name.name).next());
  return query.count(0);
}

base::Result<std::set<std::string>> existing_names(Connection& connection, const ProjectId& project,
                                                   const std::vector<std::string>& names) {
  std::set<std::string> existing;
  for (const std::string& name : names) {
    Query query(connection, "SELECT 1 FROM live_circuits WHERE project = ? AND circuit_type = ?");
    ZKP_TRY(const bool there, query.bind(project.value).bind(name).next());
    if (there) existing.insert(name);
  }
  return existing;
}

base::Result<std::set<std::string>> files_of_circuits(Connection& connection) {
  Query query(connection, "SELECT circuit_digest, key_digest, program_digest FROM live_circuits");
  std::set<std::string> digests;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) break;
    for (const int column : {0, 1, 2}) digests.insert(query.text(column));
  }
  digests.erase("");
  return digests;
}

base::Result<std::vector<Circuit>> wanted_circuits(Connection& connection) {
  Query query(connection, "SELECT " CIRCUIT_COLUMNS
                          " FROM circuits c WHERE ready = 0 AND failure = '' AND EXISTS "
                          "(SELECT 1 FROM tasks t WHERE t.circuit_id = c.id "
                          "AND t.status = 'pending') ORDER BY id");
  return read_circuits(query);
}

base::Result<Term> last_term(Connection& connection) {
  Query query(connection, "SELECT term FROM leadership");
  ZKP_TRY(const bool there, query.next());
  if (there) return Term{query.count(0)};
  return Error{ErrorCode::data_loss, "database: leadership has no row"};
}

}  // namespace zkp::network::store::sqlite
