#pragma once

#include <optional>
#include <vector>

#include "network/store/postgres/connection.h"
#include "network/store/store.h"

// The queries that only read, and the conversion of rows to the store's types.
namespace zkp::network::store::postgres {

// The first columns of a query whose rows read_task() reads. The table has the alias `t`.
#define ZKP_TASK_COLUMNS                                                                       \
  "t.id::text, t.project, t.circuit_id, t.status, t.priority, t.max_attempts, t.attempt, "     \
  "t.failures, t.worker_id, t.progress, t.created_at, t.not_before, t.deadline_at, "           \
  "t.assigned_at, t.started_at, t.finished_at, t.memory_floor_bytes, t.proof_json, "           \
  "t.public_signals_json, t.circuit_digest, t.key_digest, t.failure_code, t.failure_message, " \
  "t.input_bytes, t.input_kind, t.receipt, t.traceparent, t.losses, t.is_of_visitor, "         \
  "coalesce(t.has_upload, t.input_kind <> 'signals')"
inline constexpr int kTaskColumns = 30;  // their number, which is the index of the next column

// data_loss if the row contains values that no store writes.
base::Result<task::Task> read_task(const Rows& rows, int row);
base::Result<TaskId> read_id(const Rows& rows, int row, int column);

base::Result<task::Task> find_task(Connection& connection, const TaskId& id);
base::Result<Standing> standing(Connection& connection, const ProjectId& project,
                                const std::vector<std::string>& idempotency_keys);
base::Result<std::vector<task::Task>> list_tasks(Connection& connection, const TaskFilter& filter);
base::Result<std::vector<task::Task>> tasks_in_flight(Connection& connection);
base::Result<std::optional<base::Time>> next_due(Connection& connection, base::Time now);
base::Result<Counts> count_tasks(Connection& connection);
base::Result<std::optional<base::Time>> oldest_pending(Connection& connection);
base::Result<std::vector<task::QueuedTask>> queue_heads(
    Connection& connection, std::size_t limit, base::Time now,
    const std::optional<task::Abilities>& abilities);
base::Result<base::Bytes> find_inputs(Connection& connection, const TaskId& id);
base::Result<statement::ExpectedSignals> find_expected(Connection& connection, const TaskId& id);
base::Result<std::vector<Store::AttemptRecord>> attempts_of(Connection& connection,
                                                            const TaskId& id);

base::Result<Circuit> find_circuit(Connection& connection, const CircuitId& id);
base::Result<Circuit> find_circuit_by_key(Connection& connection, const ProjectId& project,
                                          const std::string& key_digest);
base::Result<std::vector<Circuit>> circuits_of(Connection& connection, const CircuitName& name,
                                               std::size_t limit);
base::Result<Circuit> current_circuit(Connection& connection, const CircuitName& name);
base::Result<std::vector<Circuit>> registered_circuits(Connection& connection,
                                                       const CircuitName& after, std::size_t limit);
base::Result<std::vector<Circuit>> wanted_circuits(Connection& connection);
base::Result<std::set<std::string>> files_of_circuits(Connection& connection);
base::Result<std::set<std::string>> existing_names(Connection& connection, const ProjectId& project,
                                                   const std::vector<std::string>& names);

base::Result<Term> last_term(Connection& connection);
base::Result<std::optional<base::Time>> note_restore(Connection& connection);
base::Result<base::Time> server_time(Connection& connection);

}  // namespace zkp::network::store::postgres
