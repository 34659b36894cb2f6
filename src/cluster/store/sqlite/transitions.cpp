#include "cluster/store/sqlite/transitions.h"

#include "cluster/store/row.h"
#include "cluster/store/sqlite/sqlite_accounts.h"
#include "cluster/store/sqlite/sqlite_results.h"
#include "cluster/store/sqlite/versions.h"

namespace zkp::cluster::store::sqlite {
namespace {

using OptionalText = std::optional<std::string_view>;

// Writes all columns that a transition can change. A trigger deletes an ended task's inputs.
base::Status save_task(DbConnection& connection, const task::Task& task) {
  OptionalText proof, signals, timing, failure_code, failure_message;
  std::string_view receipt;
  if (task.proof) {
    proof = task.proof->proof_json;
    signals = task.proof->public_signals_json;
    receipt = task.proof->receipt;
  }
  if (task.timing) timing = name_of(*task.timing);
  if (task.failure) {
    failure_code = name_of(task.failure->code);
    failure_message = task.failure->message;
  }
  std::string failed_on;
  for (const task::WorkerId& worker : task.failed_on) failed_on += worker.value + " ";
  return connection.run(
      "UPDATE tasks SET status = ?, attempt = ?, failures = ?, losses = ?, worker_id = ?, "
      "progress = ?, memory_floor_bytes = ?, input_bytes = ?, not_before = ?, assigned_at = ?, "
      "started_at = ?, finished_at = ?, proof_json = ?, public_signals_json = ?, receipt = ?, "
      "circuit_digest = ?, key_digest = ?, timing = ?, witness_time_varies = ?, "
      "failure_code = ?, failure_message = ?, failed_on = ? WHERE id = ?",
      name_of(task.status), task.attempt.value, task.failures, task.losses, task.worker.value,
      task.progress, task.memory_floor_bytes, task.input_bytes, task.not_before, task.assigned_at,
      task.started_at, task.finished_at, proof, signals, receipt, task.circuit_digest,
      task.key_digest, timing, task.witness_time_varies, failure_code, failure_message, failed_on,
      task.id.to_string());
}

base::Status save_attempt(DbConnection& connection, const TaskId& id,
                          const task::AttemptRecord& attempt) {
  return connection.run("INSERT OR REPLACE INTO attempts (task_id, " ZKP_ATTEMPT_COLUMNS
                        ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                        id.to_string(), attempt.attempt.value, attempt.worker.value,
                        attempt.term.value, attempt.assigned_at, attempt.started_at,
                        attempt.ended_at, attempt.outcome, write_stages(attempt.stages));
}

// The inputs of a task with an upload are only a reference, but its usage counts the upload's size.
base::Status take_size_of_upload(DbConnection& connection, task::Task& task) {
  if (task.statement.inputs == statement::InputKind::signals) return {};
  ZKP_TRY(task.input_bytes,
          connection.number("SELECT ifnull((SELECT size_bytes FROM uploads WHERE id = ?), ?)",
                            task.id.to_string(), task.input_bytes));
  return {};
}

}  // namespace

base::Result<task::Task> find_task(DbConnection& connection, const TaskId& id) {
  ZKP_TRY(auto task, connection.first<task::Task>(
                         read_task, "SELECT " ZKP_TASK_COLUMNS " FROM tasks t WHERE t.id = ?",
                         id.to_string()));
  if (!task) return no_task(id);
  return *std::move(task);
}

base::Result<std::vector<task::AttemptRecord>> attempts_of(DbConnection& connection,
                                                           const TaskId& id) {
  return connection.all<task::AttemptRecord>(read_attempt,
                                             "SELECT " ZKP_ATTEMPT_COLUMNS
                                             " FROM attempts WHERE task_id = ? ORDER BY attempt",
                                             id.to_string());
}

base::Result<Outcome> change_task(DbConnection& connection, Notifications& notifications,
                                  const TaskId& id, const Transition& transition) {
  auto found = find_task(connection, id);
  if (!found.ok() && found.error().code == base::ErrorCode::not_found) return Outcome::superseded;
  task::TaskRecord record;
  ZKP_TRY(record.task, std::move(found));
  ZKP_TRY(const auto old_attempts, attempts_of(connection, id));
  record.attempts = old_attempts;

  task::Task before = record.task;
  ZKP_TRY(const Outcome outcome, transition(record));
  if (outcome == Outcome::superseded) return outcome;

  const bool has_ended = is_terminal(record.task.status);
  if (has_ended) ZKP_CHECK(take_size_of_upload(connection, record.task));
  // Progress is the most frequent change. Saved alone, it touches no index and fires no trigger.
  before.progress = record.task.progress;
  ZKP_CHECK(record.task == before ? connection.run("UPDATE tasks SET progress = ? WHERE id = ?",
                                                   before.progress, id.to_string())
                                  : save_task(connection, record.task));
  for (std::size_t i = 0; i < record.attempts.size(); ++i) {
    const bool is_unchanged = i < old_attempts.size() && record.attempts[i] == old_attempts[i];
    if (!is_unchanged) ZKP_CHECK(save_attempt(connection, id, record.attempts[i]));
  }
  if (has_ended) {
    ZKP_CHECK(count_usage(connection, record));
    ZKP_CHECK(append_result(connection, record.task));
    ZKP_CHECK(rate_circuit(connection, record.task));
  }
  notifications.push_back({Notification::Kind::task_changed, id, record.task.status});
  return outcome;
}

base::Status fail_tasks(DbConnection& connection, Notifications& notifications,
                        const std::vector<TaskId>& ids, const task::Failure& failure,
                        base::Time now) {
  const Transition fail = [&](task::TaskRecord& record) {
    return task::fail(record, record.task.attempt, failure, now);
  };
  for (const TaskId& id : ids) ZKP_CHECK(change_task(connection, notifications, id, fail));
  return {};
}

}  // namespace zkp::cluster::store::sqlite
