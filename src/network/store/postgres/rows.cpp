#include "network/store/postgres/rows.h"

#include <fmt/format.h>

namespace zkp::network::store::postgres {
namespace {

using base::Error;
using base::ErrorCode;
using base::Time;
using task::Status;
using task::Task;

#define CIRCUIT_COLUMNS_WITH(verification_key, inputs)                                   \
  "c.id, c.ready, c.proven, EXISTS (SELECT FROM circuit_names n "                        \
  "WHERE n.project = c.project AND n.circuit_type = c.circuit_type "                     \
  "AND n.version = c.version), c.circuit_digest, c.key_digest, "                         \
  "c.program_digest, " verification_key                                                  \
  ", c.setup_kind, c.constraint_count, c.memory_bytes, c.failure, c.created_at, " inputs \
  ", c.proof_system, c.wire_count"
#define CIRCUIT_COLUMNS CIRCUIT_COLUMNS_WITH("c.verification_key_json", "c.inputs_json")
// Lists leave out the columns that can be large: see Store::circuits_of().
#define LISTED_CIRCUIT_COLUMNS CIRCUIT_COLUMNS_WITH("''", "'[]'")

constexpr Query kFindTask{"find_task", "SELECT " ZKP_TASK_COLUMNS " FROM tasks t WHERE t.id = $1"};
// It returns one row with the counts if no task has one of the keys.
constexpr Query kStanding{
    "standing",
    "SELECT " ZKP_TASK_COLUMNS
    ", t.idempotency_key, t.request_digest, p.of_all, p.of_project "
    "FROM (SELECT total_count('pending') AS of_all, pending_of($1) AS of_project OFFSET 0) p "
    "LEFT JOIN tasks_with_keys($1, $2) t ON true"};

// Each combination of filters has its own statement. With `column = value`, the planner could read all tasks
// in the order of their ids, and hope to find enough. This form has the order of only one index.
#define LIST(column, value, conditions)                                         \
  "SELECT " ZKP_TASK_COLUMNS " FROM tasks t WHERE (" column ", t.id) < (" value \
  ", $2) AND " column " >= " value conditions " ORDER BY " column " DESC, t.id DESC LIMIT $3"
constexpr Query kList{"list", LIST("t.project", "$1", "")};
constexpr Query kListStatus{"list_status", LIST("t.status", "$4", " AND t.project = $1")};
constexpr Query kListType{"list_type", LIST("t.circuit_type", "$4", " AND t.project = $1")};
constexpr Query kListStatusAndType{
    "list_status_and_type", LIST("t.status", "$4", " AND t.project = $1 AND t.circuit_type = $5")};
#undef LIST

// Greater than every id: ids are UUIDs of version 7.
constexpr const char* kAfterAll = "ffffffff-ffff-ffff-ffff-ffffffffffff";

constexpr Query kInFlight{"in_flight", "SELECT " ZKP_TASK_COLUMNS
                                       " FROM tasks t WHERE t.status IN ('assigned', 'running') "
                                       "ORDER BY t.id"};
constexpr Query kNextDue{
    "next_due",
    "SELECT least((SELECT min(deadline_at) FROM tasks WHERE finished_at IS NULL AND deadline_at IS "
    "NOT NULL), (SELECT min(not_before) FROM tasks WHERE status = 'pending' AND not_before > $1))"};
constexpr Query kCount{"count",
                       "SELECT status, total_count(status) FROM unnest(ARRAY['pending', "
                       "'assigned', 'running', 'completed', 'failed', 'cancelled']) status"};
// The order of the ids is the order of submission.
constexpr Query kOldestPending{
    "oldest_pending",
    "SELECT created_at FROM tasks WHERE id = (SELECT id FROM queued_tasks ORDER BY id LIMIT 1)"};
constexpr Query kQueueHeads{
    "runnable_heads",
    "SELECT " ZKP_TASK_COLUMNS
    ", h.has_key, h.key_digest, h.memory_bytes, h.weight, h.most_slots, h.proof_system, "
    "h.is_partial FROM runnable_heads($1, $2, $3, $4) h, "
    "LATERAL (SELECT (h.task).*) t ORDER BY t.queue_rank, t.id"};
constexpr Query kFindInputs{"find_inputs", "SELECT sealed FROM task_inputs WHERE task_id = $1"};
constexpr Query kFindExpected{"find_expected",
                              "SELECT expected_signals FROM task_inputs WHERE task_id = $1"};
constexpr Query kAttempts{
    "attempts",
    "SELECT attempt, worker_id, term, assigned_at, started_at, ended_at, outcome FROM attempts "
    "WHERE task_id = $1 ORDER BY attempt"};

constexpr Query kFindCircuit{"find_circuit",
                             "SELECT " CIRCUIT_COLUMNS " FROM circuits c WHERE id = $1"};
constexpr Query kFindCircuitByKey{"find_circuit_by_key",
                                  "SELECT " CIRCUIT_COLUMNS
                                  " FROM circuits c WHERE key_digest = $1 AND ready "
                                  "AND project IN ('', $2) ORDER BY failure <> '', id LIMIT 1"};
// COLLATE "C" sorts by bytes, like the other drivers, and not by the language of the database.
constexpr Query kCircuitsOfType{"circuits_of_type",
                                "SELECT " LISTED_CIRCUIT_COLUMNS
                                " FROM circuits c WHERE project = $1 AND circuit_type = $2 "
                                "ORDER BY version DESC, created_at DESC, id COLLATE \"C\" DESC "
                                "LIMIT $3"};
constexpr Query kCurrentCircuit{"current_circuit",
                                "SELECT " CIRCUIT_COLUMNS
                                " FROM circuit_names m JOIN circuits c ON c.project = m.project "
                                "AND c.circuit_type = m.circuit_type AND c.version = m.version "
                                "WHERE m.project = $1 AND m.circuit_type = $2"};
constexpr Query kRegisteredCircuits{
    "registered_circuits",
    "SELECT " LISTED_CIRCUIT_COLUMNS
    " FROM circuits c WHERE c.project = $1 AND c.circuit_type COLLATE \"C\" > $2 "
    "AND c.version = coalesce((SELECT n.version FROM circuit_names n "
    "WHERE n.project = c.project AND n.circuit_type = c.circuit_type), "
    "(SELECT max(l.version) FROM circuits l "
    "WHERE l.project = c.project AND l.circuit_type = c.circuit_type)) "
    "ORDER BY c.circuit_type COLLATE \"C\" LIMIT $3"};
// The minimum of a range is one look into an index. With EXISTS, the planner reads all pending tasks if
// most have the same circuit.
constexpr Query kWantedCircuits{
    "wanted_circuits",
    "SELECT " CIRCUIT_COLUMNS
    " FROM circuits c WHERE NOT ready AND failure = '' AND (SELECT min(t.circuit_id) FROM tasks t "
    "WHERE t.status = 'pending' AND t.circuit_id BETWEEN c.id AND c.id) IS NOT NULL "
    "ORDER BY id COLLATE \"C\""};
constexpr Query kFilesOfCircuits{
    "files_of_circuits",
    "SELECT DISTINCT digest FROM circuits "
    "CROSS JOIN LATERAL (VALUES (circuit_digest), (key_digest), (program_digest)) f (digest) "
    "WHERE digest <> ''"};
constexpr Query kExistingNames{
    "existing_names",
    "SELECT name FROM unnest($2::text[]) name WHERE (SELECT max(c.version) FROM circuits c "
    "WHERE c.project = $1 AND c.circuit_type = name) IS NOT NULL"};
constexpr Query kLastTerm{"last_term", "SELECT term FROM leadership"};
constexpr Query kNoteRestore{"note_restore", "SELECT note_restore()"};
constexpr Query kServerTime{"server_time", "SELECT clock_timestamp()"};

base::Result<Task> task_of(const Rows& rows, int row) {
  Task task;
  ZKP_TRY(task.id, TaskId::parse(rows.text(row, 0)));
  task.project = {rows.text(row, 1)};
  ZKP_TRY(task.statement.circuit, CircuitId::parse(rows.text(row, 2)));
  ZKP_TRY(task.status, task::parse_status(rows.text(row, 3)));
  task.priority = static_cast<int>(rows.number(row, 4));
  task.max_attempts = static_cast<int>(rows.number(row, 5));
  task.attempt = {rows.unsigned_number(row, 6)};
  task.failures = static_cast<int>(rows.number(row, 7));
  task.worker = {rows.text(row, 8)};
  task.progress = rows.real(row, 9);
  task.created_at = rows.time(row, 10);
  task.not_before = rows.time(row, 11);
  task.deadline_at = rows.optional_time(row, 12);
  task.assigned_at = rows.optional_time(row, 13);
  task.started_at = rows.optional_time(row, 14);
  task.finished_at = rows.optional_time(row, 15);
  task.memory_floor_bytes = rows.unsigned_number(row, 16);
  if (!rows.is_null(row, 17)) {
    task.proof = {rows.text(row, 17), rows.text(row, 18), rows.text(row, 25)};
  }
  task.circuit_digest = rows.text(row, 19);
  task.key_digest = rows.text(row, 20);
  if (!rows.is_null(row, 21)) {
    ZKP_TRY(const task::FailureCode code, task::parse_failure_code(rows.text(row, 21)));
    task.failure = {code, rows.text(row, 22)};
  }
  task.input_bytes = rows.unsigned_number(row, 23);
  ZKP_TRY(task.statement.inputs, statement::parse_input_kind(rows.text(row, 24)));
  task.trace = base::Trace::parse(rows.text(row, 26)).value_or(base::Trace());
  task.losses = static_cast<int>(rows.number(row, 27));
  task.is_of_visitor = rows.flag(row, 28);
  task.has_upload = rows.flag(row, 29);
  return task;
}

base::Result<std::vector<Task>> read_tasks(const Rows& rows) {
  std::vector<Task> tasks;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(Task task, read_task(rows, row));
    tasks.push_back(std::move(task));
  }
  return tasks;
}

base::Result<Circuit> circuit_of(const Rows& rows, int row) {
  Circuit circuit;
  ZKP_TRY(circuit.id, CircuitId::parse(rows.text(row, 0)));
  circuit.ready = rows.flag(row, 1);
  circuit.proven = rows.flag(row, 2);
  circuit.current = rows.flag(row, 3);
  circuit.circuit_digest = rows.text(row, 4);
  circuit.key_digest = rows.text(row, 5);
  circuit.program_digest = rows.text(row, 6);
  circuit.verification_key_json = rows.text(row, 7);
  ZKP_TRY(circuit.setup_kind, statement::parse_setup_kind(rows.text(row, 8)));
  circuit.constraint_count = rows.unsigned_number(row, 9);
  circuit.memory_bytes = rows.unsigned_number(row, 10);
  circuit.failure = rows.text(row, 11);
  circuit.created_at = rows.time(row, 12);
  ZKP_TRY(circuit.inputs, statement::parse_input_signals(rows.text(row, 13)));
  circuit.proof_system = rows.text(row, 14);
  circuit.wire_count = rows.unsigned_number(row, 15);
  return circuit;
}

base::Result<Circuit> read_circuit(const Rows& rows, int row) {
  auto circuit = circuit_of(rows, row);
  if (circuit) return circuit;
  return Error{ErrorCode::data_loss, "database: circuits: " + circuit.error().message};
}

base::Result<std::vector<Circuit>> read_circuits(const Rows& rows) {
  std::vector<Circuit> circuits;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(Circuit circuit, read_circuit(rows, row));
    circuits.push_back(std::move(circuit));
  }
  return circuits;
}

base::Result<Circuit> read_only_circuit(const Rows& rows, const std::string& name) {
  if (!rows.empty()) return read_circuit(rows, 0);
  return Error{ErrorCode::not_found, fmt::format("there is no {}", name)};
}

std::set<std::string> texts_in(const Rows& rows) {
  std::set<std::string> texts;
  for (int row = 0; row < rows.count(); ++row) texts.insert(rows.text(row, 0));
  return texts;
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

base::Result<Task> read_task(const Rows& rows, int row) {
  auto task = task_of(rows, row);
  if (task) return task;
  return Error{ErrorCode::data_loss, "database: tasks: " + task.error().message};
}

base::Result<TaskId> read_id(const Rows& rows, int row, int column) {
  return TaskId::parse(rows.text(row, column));
}

base::Result<Task> find_task(Connection& connection, const TaskId& id) {
  ZKP_TRY(const Rows rows, connection.query(kFindTask, Params().id(id)));
  if (!rows.empty()) return read_task(rows, 0);
  return Error{ErrorCode::not_found, fmt::format("there is no task {}", id.to_string())};
}

base::Result<Standing> standing(Connection& connection, const ProjectId& project,
                                const std::vector<std::string>& idempotency_keys) {
  constexpr int kAt = kTaskColumns;
  ZKP_TRY(const Rows rows,
          connection.query(kStanding, Params().text(project.value).texts(idempotency_keys)));
  Standing found{.pending = {rows.unsigned_number(0, kAt + 2), rows.unsigned_number(0, kAt + 3)},
                 .earlier = {}};
  for (int row = 0; row < rows.count() && !rows.is_null(row, 0); ++row) {
    ZKP_TRY(Task task, read_task(rows, row));
    found.earlier[rows.text(row, kAt)] = {std::move(task), rows.text(row, kAt + 1)};
  }
  return found;
}

base::Result<std::vector<Task>> list_tasks(Connection& connection, const TaskFilter& filter) {
  const bool by_type = !filter.circuit_type.empty();
  Params params;
  params.text(filter.project.value);
  if (filter.before) {
    params.id(*filter.before);
  } else {
    ZKP_TRY(const TaskId after_all, TaskId::parse(kAfterAll));
    params.id(after_all);
  }
  params.count(filter.limit);
  if (filter.status) params.text(task::name_of(*filter.status));
  if (by_type) params.text(filter.circuit_type);
  const Query& query =
      filter.status ? (by_type ? kListStatusAndType : kListStatus) : (by_type ? kListType : kList);
  ZKP_TRY(const Rows rows, connection.query(query, params));
  return read_tasks(rows);
}

base::Result<std::vector<Task>> tasks_in_flight(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kInFlight));
  return read_tasks(rows);
}

base::Result<std::optional<Time>> next_due(Connection& connection, Time now) {
  ZKP_TRY(const Rows rows, connection.query(kNextDue, Params().time(now)));
  return rows.optional_time(0, 0);
}

base::Result<Counts> count_tasks(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kCount));
  Counts counts;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(const Status status, task::parse_status(rows.text(row, 0)));
    *count_of(counts, status) = rows.unsigned_number(row, 1);
  }
  return counts;
}

base::Result<std::optional<Time>> oldest_pending(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kOldestPending));
  if (rows.empty()) return std::optional<Time>();
  return rows.optional_time(0, 0);
}

base::Result<std::vector<task::QueuedTask>> queue_heads(
    Connection& connection, std::size_t limit, base::Time now,
    const std::optional<task::Abilities>& abilities) {
  constexpr int kAt = kTaskColumns;
  Params params;
  params.count(limit).time(now);
  if (abilities) {
    std::vector<Params> largest;
    for (const auto& [system, bytes] : *abilities) largest.emplace_back().text(system).count(bytes);
    params.columns(largest, {Params::Type::text, Params::Type::bigint});
  } else {
    params.null().null();
  }
  ZKP_TRY(const Rows rows, connection.query(kQueueHeads, params));
  std::vector<task::QueuedTask> heads;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(Task task, read_task(rows, row));
    heads.push_back({std::move(task),
                     rows.flag(row, kAt),
                     rows.text(row, kAt + 1),
                     rows.unsigned_number(row, kAt + 2),
                     {rows.unsigned_number(row, kAt + 3), rows.unsigned_number(row, kAt + 4)},
                     rows.text(row, kAt + 5),
                     rows.flag(row, kAt + 6)});
  }
  return heads;
}

base::Result<base::Bytes> find_inputs(Connection& connection, const TaskId& id) {
  ZKP_TRY(const Rows rows, connection.query(kFindInputs, Params().id(id)));
  if (!rows.empty()) return rows.bytes(0, 0);
  return Error{ErrorCode::not_found, fmt::format("there are no inputs of task {}", id.to_string())};
}

base::Result<statement::ExpectedSignals> find_expected(Connection& connection, const TaskId& id) {
  ZKP_TRY(const Rows rows, connection.query(kFindExpected, Params().id(id)));
  if (!rows.empty()) return statement::ExpectedSignals{rows.text(0, 0)};
  return Error{ErrorCode::not_found, fmt::format("there are no inputs of task {}", id.to_string())};
}

base::Result<std::vector<Store::AttemptRecord>> attempts_of(Connection& connection,
                                                            const TaskId& id) {
  ZKP_TRY(const Rows rows, connection.query(kAttempts, Params().id(id)));
  std::vector<Store::AttemptRecord> records;
  for (int row = 0; row < rows.count(); ++row) {
    records.push_back({.attempt = {rows.unsigned_number(row, 0)},
                       .worker = {rows.text(row, 1)},
                       .term = {rows.unsigned_number(row, 2)},
                       .assigned_at = rows.time(row, 3),
                       .started_at = rows.optional_time(row, 4),
                       .ended_at = rows.optional_time(row, 5),
                       .outcome = rows.text(row, 6)});
  }
  return records;
}

base::Result<Circuit> find_circuit(Connection& connection, const CircuitId& id) {
  ZKP_TRY(const Rows rows, connection.query(kFindCircuit, Params().text(id.to_string())));
  return read_only_circuit(rows, "circuit " + id.to_string());
}

base::Result<Circuit> find_circuit_by_key(Connection& connection, const ProjectId& project,
                                          const std::string& key_digest) {
  ZKP_TRY(const Rows rows,
          connection.query(kFindCircuitByKey, Params().text(key_digest).text(project.value)));
  return read_only_circuit(rows, "key " + key_digest);
}

base::Result<std::vector<Circuit>> circuits_of(Connection& connection, const CircuitName& name,
                                               std::size_t limit) {
  ZKP_TRY(const Rows rows,
          connection.query(kCircuitsOfType,
                           Params().text(name.project.value).text(name.name).count(limit)));
  ZKP_TRY(auto circuits, read_circuits(rows));
  std::ranges::reverse(circuits);
  return circuits;
}

base::Result<Circuit> current_circuit(Connection& connection, const CircuitName& name) {
  ZKP_TRY(const Rows rows,
          connection.query(kCurrentCircuit, Params().text(name.project.value).text(name.name)));
  return read_only_circuit(rows, "circuit " + name.name);
}

base::Result<std::vector<Circuit>> registered_circuits(Connection& connection,
                                                       const CircuitName& after,
                                                       std::size_t limit) {
  ZKP_TRY(const Rows rows,
          connection.query(kRegisteredCircuits,
                           Params().text(after.project.value).text(after.name).count(limit)));
  return read_circuits(rows);
}

base::Result<std::vector<Circuit>> wanted_circuits(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kWantedCircuits));
  return read_circuits(rows);
}

base::Result<std::set<std::string>> files_of_circuits(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kFilesOfCircuits));
  return texts_in(rows);
}

base::Result<std::set<std::string>> existing_names(Connection& connection, const ProjectId& project,
                                                   const std::vector<std::string>& names) {
  ZKP_TRY(const Rows rows,
          connection.query(kExistingNames, Params().text(project.value).texts(names)));
  return texts_in(rows);
}

base::Result<Term> last_term(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kLastTerm));
  if (!rows.empty()) return Term{rows.unsigned_number(0, 0)};
  return Error{ErrorCode::data_loss, "database: leadership has no row"};
}

base::Result<std::optional<Time>> note_restore(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kNoteRestore));
  return rows.optional_time(0, 0);
}

base::Result<base::Time> server_time(Connection& connection) {
  ZKP_TRY(const Rows rows, connection.query(kServerTime));
  return rows.time(0, 0);
}

}  // namespace zkp::network::store::postgres
