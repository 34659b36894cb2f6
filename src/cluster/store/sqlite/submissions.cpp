#include "cluster/store/sqlite/submissions.h"

#include "cluster/store/sqlite/search.h"
#include "cluster/store/sqlite/sqlite_circuits.h"
#include "cluster/store/sqlite/sqlite_uploads.h"
#include "cluster/store/tasks.h"

#define ZKP_SELECT_IDENTITIES \
  "SELECT id, project, idempotency_key, request_digest, values_digest FROM tasks "

namespace zkp::cluster::store::sqlite {
namespace {

base::Result<Earlier> read_earlier(const Row& row) {
  ZKP_TRY(task::Task task, read_task(row));
  return Earlier{std::move(task), row.text(kTaskColumns), row.text(kTaskColumns + 1)};
}

base::Result<std::optional<Earlier>> find_earlier(DbConnection& connection,
                                                  const ProjectId& project,
                                                  const std::string& idempotency_key) {
  return connection.first<Earlier>(read_earlier,
                                   "SELECT " ZKP_TASK_COLUMNS
                                   ", t.request_digest, t.values_digest FROM tasks t "
                                   "WHERE t.project = ? AND t.idempotency_key = ?",
                                   project, idempotency_key);
}

base::Status want_circuit(DbConnection& connection, Notifications& notifications,
                          const CircuitId& id, base::Time now) {
  const CircuitName name = id.name();
  ZKP_CHECK(
      connection.run("INSERT INTO circuits (id, project, circuit_type, created_at) "
                     "VALUES (?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET failure = '' "
                     "WHERE failure <> '' AND ready = 0",
                     id.to_string(), name.project, name.name, now));
  if (connection.changed()) notifications.push_back(kCircuitChanged);
  return {};
}

base::Status insert_task(DbConnection& connection, const task::Task& task,
                         const Submission& submission) {
  const std::string id = task.id.to_string();
  const CircuitId& circuit = task.statement.circuit;
  ZKP_CHECK(connection.run(
      "INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, "
      "max_attempts, queue_rank, created_at, not_before, deadline_at, input_bytes, "
      "request_digest, values_digest, traceparent, is_of_visitor, has_upload, idempotency_key, "
      "labels, submitter) VALUES (?, 'pending', ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, "
      "nullif(?, ''), nullif(?, ''), ?)",
      id, task.project, circuit.name().name, circuit.to_string(), name_of(task.statement.inputs),
      task.priority, task.max_attempts, task::queue_rank(task.created_at, task.priority),
      task.created_at, task.not_before, task.deadline_at, task.input_bytes,
      submission.request_digest, submission.values_digest, task.trace.to_string(),
      task.is_from_visitor, task.has_upload, submission.idempotency_key,
      task::labels_to_text(task.labels), task.submitter));
  ZKP_CHECK(index_labels(connection, task));
  return connection.run(
      "INSERT INTO task_inputs (task_id, sealed, expected_signals) VALUES (?, ?, ?)", id,
      submission.sealed_inputs, submission.expected.json);
}

// Stores a task, or refuses it and changes nothing. `inputs_fit` is the result of
// check_input_bytes() for its batch.
base::Result<Submitted> submit_one(DbConnection& connection, Notifications& notifications,
                                   const Submission& submission, std::size_t max_pending,
                                   const base::Status& inputs_fit) {
  if (!submission.idempotency_key.empty()) {
    ZKP_TRY(auto earlier, find_earlier(connection, submission.project, submission.idempotency_key));
    if (earlier && (earlier->request_digest == submission.request_digest ||
                    earlier->has_values(submission.values_digest))) {
      return Submitted{std::move(earlier->task), false};
    }
    if (earlier) return key_was_used();
  }
  ZKP_CHECK(check_not_deleted(connection, submission.statement.circuit));
  ZKP_TRY(const auto same_ids,
          connection.number("SELECT 1 FROM tasks WHERE id = ?", submission.id.to_string()));
  if (same_ids > 0) return task_id_is_taken();
  if (submission.has_upload) ZKP_CHECK(find_upload(connection, submission.id));
  ZKP_TRY(const AdmissionState before, admission_state(connection, submission.project, {}));
  ZKP_CHECK(check_room(before.pending, {max_pending, submission.max_pending_of_project}));
  ZKP_CHECK(inputs_fit);
  task::Task task = accepted_task(submission);
  ZKP_CHECK(want_circuit(connection, notifications, task.statement.circuit, submission.now));
  ZKP_CHECK(insert_task(connection, task, submission));
  notifications.push_back({Notification::Kind::submitted, task.id, task.status});
  return Submitted{std::move(task), true};
}

struct TaskIdentity {
  std::string id;
  ProjectId project;
  RequestIdentity identity;
};

TaskIdentity read_task_identity(const Row& row) {
  return {row.text(0), {row.text(1)}, {row.text(2), row.text(3), row.text(4)}};
}

// A task loses its key if another one has the hashed key already.
base::Status hash_if_plain(DbConnection& connection, const std::vector<TaskIdentity>& tasks) {
  for (const auto& [id, project, identity] : tasks) {
    if (identity.key.empty() || identity.key.starts_with("hash ")) continue;
    const RequestIdentity hashed = identity.hashed(project);
    ZKP_CHECK(connection.run(
        "UPDATE tasks SET request_digest = ?4, values_digest = ?5, idempotency_key = (SELECT ?3 "
        "WHERE NOT EXISTS (SELECT 1 FROM tasks WHERE project = ?2 AND idempotency_key = ?3)) "
        "WHERE id = ?1",
        id, project, hashed.key, hashed.request_digest, hashed.values_digest));
  }
  return {};
}

}  // namespace

base::Result<Submitted> submit(DbConnection& connection, Notifications& notifications,
                               const Submission& submission, std::size_t max_pending) {
  return submit_one(connection, notifications, submission, max_pending, {});
}

base::Result<std::vector<base::Result<Submitted>>> submit_all(DbConnection& connection,
                                                              Notifications& notifications,
                                                              const Batch& batch,
                                                              std::size_t max_pending) {
  std::vector<base::Result<Submitted>> results;
  base::Status inputs_fit;
  if (const std::uint64_t more_bytes = batch.large_input_bytes(); more_bytes > 0) {
    ZKP_TRY(const auto held, held_input_bytes(connection, batch.submissions.front().project));
    inputs_fit = check_input_bytes(held, more_bytes, batch.max_input_bytes);
  }
  for (const Submission& submission : batch.submissions) {
    const auto& result = results.emplace_back(
        submit_one(connection, notifications, submission, max_pending, inputs_fit));
    if (result.ok()) continue;
    const base::ErrorCode code = result.error().code;
    const bool is_refusal =
        code == base::ErrorCode::conflict || code == base::ErrorCode::resource_exhausted;
    if (!is_refusal || !connection.in_transaction()) return result.error();
  }
  return results;
}

base::Result<AdmissionState> admission_state(DbConnection& connection, const ProjectId& project,
                                             const std::vector<std::string>& idempotency_keys) {
  AdmissionState found;
  ZKP_TRY(found.pending.total,
          connection.number("SELECT tasks FROM task_counts WHERE status = 'pending'"));
  ZKP_TRY(found.pending.in_project, count_pending(connection, project));
  for (const std::string& key : idempotency_keys) {
    ZKP_TRY(auto earlier, find_earlier(connection, project, key));
    if (earlier) found.earlier[key] = *std::move(earlier);
  }
  return found;
}

base::Result<std::uint64_t> count_pending(DbConnection& connection, const ProjectId& project) {
  return connection.number("SELECT tasks FROM queued_counts WHERE project = ?", project);
}

base::Status hash_keys(DbConnection& connection, const ProjectId& project,
                       const std::vector<std::string>& plain_keys) {
  constexpr const char* kSql = ZKP_SELECT_IDENTITIES "WHERE project = ? AND idempotency_key = ?";
  for (const std::string& key : plain_keys) {
    ZKP_TRY(const auto tasks, connection.all<TaskIdentity>(read_task_identity, kSql, project, key));
    ZKP_CHECK(hash_if_plain(connection, tasks));
  }
  return {};
}

base::Result<bool> hash_next_keys(DbConnection& connection, std::size_t limit) {
  constexpr const char* kSql =
      ZKP_SELECT_IDENTITIES "WHERE id > (SELECT after_id FROM plain_keys) ORDER BY id LIMIT ?";
  ZKP_TRY(const auto tasks, connection.all<TaskIdentity>(read_task_identity, kSql, limit));
  ZKP_CHECK(hash_if_plain(connection, tasks));
  if (tasks.size() < limit) {
    ZKP_CHECK(connection.run("DELETE FROM plain_keys"));
    return true;
  }
  ZKP_CHECK(connection.run("UPDATE plain_keys SET after_id = ?", tasks.back().id));
  return false;
}

}  // namespace zkp::cluster::store::sqlite
