#include "network/store/sqlite/transitions.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "network/store/sqlite/access.h"
#include "network/store/sqlite/accounts.h"
#include "network/store/sqlite/inventory.h"
#include "network/store/sqlite/rows.h"
#include "network/store/sqlite/sqlite_uploads.h"

namespace zkp::network::store::sqlite {
namespace {

using base::Error;
using base::ErrorCode;
using base::Time;
using task::Status;
using task::Task;

void note(Notifications& notifications, const TaskId& id, Status status) {
  notifications.push_back({Notification::Kind::task_changed, id, status});
}
void note_circuit(Notifications& notifications) {
  notifications.push_back({Notification::Kind::circuit_changed, {}, {}});
}

base::Status want_circuit(Connection& connection, Notifications& notifications,
                          const Submission& submission) {
  const std::string id = submission.statement.circuit.to_string();
  const CircuitName name = submission.statement.circuit.name();
  ZKP_CHECK(Query(connection,
                  "INSERT INTO circuits (id, project, circuit_type, created_at) "
                  "VALUES (?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET failure = '' "
                  "WHERE failure <> '' AND ready = 0")
                .bind(id)
                .bind(name.project.value)
                .bind(name.name)
                .bind(submission.now)
                .run());
  if (connection.changed()) note_circuit(notifications);
  return {};
}

base::Status insert_task(Connection& connection, const Submission& submission) {
  const std::string id = submission.id.to_string();
  const std::string circuit = submission.statement.circuit.to_string();
  const std::string traceparent = submission.trace.to_string();
  const CircuitName name = submission.statement.circuit.name();
  const task::Options& options = submission.options;
  std::optional<Time> deadline_at;
  if (options.deadline) deadline_at = submission.now + *options.deadline;
  Query insert(
      connection,
      "INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, "
      "max_attempts, queue_rank, created_at, not_before, deadline_at, input_bytes, "
      "request_digest, traceparent, is_of_visitor, has_upload, idempotency_key) "
      "VALUES (?, 'pending', ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");
  insert.bind(id)
      .bind(submission.project.value)
      .bind(name.name)
      .bind(circuit)
      .bind(name_of(submission.statement.inputs))
      .bind(options.priority)
      .bind(options.max_attempts)
      .bind(task::queue_rank(submission.now, options.priority))
      .bind(submission.now)
      .bind(submission.now)
      .bind(deadline_at)
      .bind(std::uint64_t{submission.sealed_inputs.size()})
      .bind(submission.request_digest)
      .bind(traceparent)
      .bind(submission.is_of_visitor ? 1 : 0)
      .bind(submission.has_upload ? 1 : 0);
  if (submission.idempotency_key.empty()) {
    insert.bind_null();
  } else {
    insert.bind(submission.idempotency_key);
  }
  ZKP_CHECK(insert.run());
  return Query(connection,
               "INSERT INTO task_inputs (task_id, sealed, expected_signals) VALUES (?, ?, ?)")
      .bind(id)
      .bind(base::ByteView(submission.sealed_inputs))
      .bind(submission.expected.json)
      .run();
}

// Records the end of the task's running attempts.
base::Status end_attempts(Connection& connection, const std::string& id, const char* outcome,
                          Time now) {
  return Query(connection,
               "UPDATE attempts SET ended_at = ?, outcome = ? "
               "WHERE task_id = ? AND ended_at IS NULL")
      .bind(now)
      .bind(outcome)
      .bind(id)
      .run();
}

// The last step of each transition that ends a task.
base::Status finish(Connection& connection, const std::string& id, const char* outcome, Time now) {
  ZKP_CHECK(end_attempts(connection, id, outcome, now));
  return count_usage(connection, id);
}

// Chooses the current version: see Store::current_circuit().
base::Status replace_failed_version(Connection& connection, const CircuitName& name, Time now) {
  std::uint64_t from = 0, to = 0;
  {
    Query query(connection,
                "SELECT n.version, v.version FROM next_versions v "
                "LEFT JOIN circuit_names n USING (project, circuit_type) "
                "WHERE v.project = ? AND v.circuit_type = ?");
    ZKP_TRY(const bool there, query.bind(name.project.value).bind(name.name).next());
    if (!there) return {};
    std::tie(from, to) = std::pair(query.count(0), query.count(1));
  }
  Query replace(connection, "INSERT OR REPLACE INTO circuit_names VALUES (?, ?, ?)");
  ZKP_CHECK(replace.bind(name.project.value).bind(name.name).bind(to).run());
  if (from == 0) return {};
  return log_change(
      connection,
      {now, {kNetworkAsAuthor}, name.project, text_of_version_change(name.name, from, to)});
}

// Rejects the circuit of a task that has just failed, if it is to blame.
base::Status rate_circuit(Connection& connection, const TaskId& id, Time now) {
  ZKP_TRY(const Task task, find_task(connection, id));
  if (!blames_circuit(task)) return {};
  const std::string circuit = task.statement.circuit.to_string();
  const std::string why =
      task.failure->message.empty() ? task::name_of(task.failure->code) : task.failure->message;
  Query update(
      connection,
      "UPDATE circuits SET failure = ? WHERE id = ? AND version IS NOT NULL AND proven = 0");
  ZKP_CHECK(update.bind(why).bind(circuit).run());
  if (!connection.changed()) return {};
  return replace_failed_version(connection, task.statement.circuit.name(), now);
}

// Fails a task, unless it is terminal, or `attempt` is set and is not the latest one.
base::Result<Outcome> fail_task(Connection& connection, Notifications& notifications,
                                const TaskId& id, std::optional<Attempt> attempt,
                                const task::Failure& failure, Time now) {
  const std::string id_text = id.to_string();
  Query update(connection,
               "UPDATE tasks SET status = 'failed', finished_at = ?, failure_code = ?, "
               "failure_message = ? WHERE id = ? AND attempt = ifnull(?, attempt) "
               "AND status IN ('pending', 'assigned', 'running')");
  update.bind(now).bind(task::name_of(failure.code)).bind(failure.message).bind(id_text);
  if (attempt) {
    update.bind(attempt->value);
  } else {
    update.bind_null();
  }
  ZKP_CHECK(update.run());
  if (!connection.changed()) return Outcome::superseded;
  ZKP_CHECK(finish(connection, id_text, task::name_of(failure.code), now));
  ZKP_CHECK(rate_circuit(connection, id, now));
  note(notifications, id, Status::failed);
  return Outcome::applied;
}

base::Result<std::vector<TaskId>> read_ids(Query& query) {
  std::vector<TaskId> ids;
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return ids;
    ZKP_TRY(const TaskId id, TaskId::parse(query.text(0)));
    ids.push_back(id);
  }
}

base::Status fail_tasks(Connection& connection, Notifications& notifications,
                        const std::vector<TaskId>& ids, const task::Failure& failure, Time now) {
  for (const TaskId& id : ids) {
    ZKP_CHECK(fail_task(connection, notifications, id, std::nullopt, failure, now));
  }
  return {};
}

// If no worker got the latest attempt, adds it to the history, so that the numbers have no gaps.
base::Status note_unassigned(Connection& connection, const std::string& id, const char* outcome,
                             Term term, Time now) {
  return Query(connection,
               "INSERT INTO attempts (task_id, attempt, worker_id, term, assigned_at, ended_at, "
               "outcome) SELECT id, attempt, '', ?, ?, ?, ? FROM tasks "
               "WHERE id = ? AND worker_id = ''")
      .bind(term.value)
      .bind(now)
      .bind(now)
      .bind(outcome)
      .bind(id)
      .run();
}

// `applied` if the attempt already belongs to this worker: the response to an earlier call can be
// lost.
base::Result<Outcome> is_assigned(Connection& connection, const Step& step,
                                  const WorkerId& worker) {
  const std::string id = step.id.to_string();
  Query query(connection,
              "SELECT 1 FROM tasks WHERE id = ? AND attempt = ? AND status = 'assigned' "
              "AND worker_id = ?");
  query.bind(id).bind(step.attempt.value).bind(worker.value);
  ZKP_TRY(const bool there, query.next());
  return there ? Outcome::applied : Outcome::superseded;
}

// Changes nothing if it refuses the task. `allowed` says whether the inputs of its batch fit.
base::Result<Submitted> submit_one(Connection& connection, Notifications& notifications,
                                   const Submission& submission, std::size_t max_pending,
                                   const base::Status& allowed) {
  if (!submission.idempotency_key.empty()) {
    ZKP_TRY(auto earlier, find_earlier(connection, submission.project, submission.idempotency_key));
    if (earlier && earlier->request_digest == submission.request_digest) {
      return Submitted{std::move(earlier->task), false};
    }
    if (earlier) return key_was_used();
  }
  ZKP_CHECK(check_not_deleted(connection, submission.statement.circuit));
  if (find_task(connection, submission.id).ok()) {
    return Error{ErrorCode::conflict, "another task has this id"};
  }
  if (submission.has_upload) ZKP_CHECK(find_upload(connection, submission.id));
  ZKP_TRY(const Standing before, standing(connection, submission.project, {}));
  ZKP_CHECK(check_room(before.pending, {max_pending, submission.max_pending_of_project}));
  ZKP_CHECK(allowed);
  ZKP_CHECK(want_circuit(connection, notifications, submission));
  ZKP_CHECK(insert_task(connection, submission));
  notifications.push_back({Notification::Kind::submitted, submission.id, Status::pending});
  return Submitted{accepted_task(submission), true};
}

}  // namespace

base::Result<Submitted> submit(Connection& connection, Notifications& notifications,
                               const Submission& submission, std::size_t max_pending) {
  return submit_one(connection, notifications, submission, max_pending, {});
}

base::Result<std::vector<base::Result<Submitted>>> submit_all(Connection& connection,
                                                              Notifications& notifications,
                                                              const Batch& batch,
                                                              std::size_t max_pending) {
  std::vector<base::Result<Submitted>> results;
  base::Status allowed;
  if (const std::uint64_t more_bytes = batch.large_input_bytes(); more_bytes > 0) {
    ZKP_TRY(const auto held, held_input_bytes(connection, batch.submissions.front().project));
    allowed = check_input_bytes(held, more_bytes, batch.max_input_bytes);
  }
  for (const Submission& submission : batch.submissions) {
    const auto& result = results.emplace_back(
        submit_one(connection, notifications, submission, max_pending, allowed));
    if (result.ok()) continue;
    const ErrorCode code = result.error().code;
    const bool is_refusal = code == ErrorCode::conflict || code == ErrorCode::resource_exhausted;
    if (!is_refusal || !connection.in_transaction()) return result.error();
  }
  return results;
}

base::Result<Task> cancel(Connection& connection, Notifications& notifications, const TaskId& id,
                          Time now) {
  const std::string id_text = id.to_string();
  ZKP_CHECK(Query(connection,
                  "UPDATE tasks SET status = 'cancelled', finished_at = ? "
                  "WHERE id = ? AND status IN ('pending', 'assigned', 'running')")
                .bind(now)
                .bind(id_text)
                .run());
  const bool applied = connection.changed();
  ZKP_TRY(Task task, find_task(connection, id));
  if (!applied) {
    return Error{ErrorCode::conflict,
                 fmt::format("task {} is already {}", id_text, task::name_of(task.status))};
  }
  ZKP_CHECK(finish(connection, id_text, "cancelled", now));
  note(notifications, id, Status::cancelled);
  return task;
}

base::Status take_leadership(Connection& connection, Term term) {
  ZKP_CHECK(Query(connection, "UPDATE leadership SET term = ? WHERE term <= ?")
                .bind(term.value)
                .bind(term.value)
                .run());
  if (connection.changed()) return {};
  return fence(connection, term);
}

base::Status fence(Connection& connection, Term term) {
  ZKP_TRY(const Term last, last_term(connection));
  if (term >= last) return {};
  return Error{ErrorCode::failed_precondition,
               fmt::format("term {} has ended: term {} has taken over", term.value, last.value)};
}

base::Result<Outcome> claim(Connection& connection, Notifications& notifications, const Step& step,
                            const WorkerId& worker) {
  const std::string id = step.id.to_string();
  ZKP_CHECK(Query(connection,
                  "UPDATE tasks AS t SET status = 'assigned', worker_id = ?1, attempt = ?2, "
                  "assigned_at = ?3 WHERE id = ?4 AND attempt = ?2 - 1 "
                  "AND status = 'pending' AND " ZKP_IS_DUE("?3"))
                .bind(worker.value)
                .bind(step.attempt.value)
                .bind(step.now)
                .bind(id)
                .run());
  if (!connection.changed()) return is_assigned(connection, step, worker);
  ZKP_CHECK(Query(connection,
                  "INSERT INTO attempts (task_id, attempt, worker_id, term, assigned_at) "
                  "VALUES (?, ?, ?, ?, ?)")
                .bind(id)
                .bind(step.attempt.value)
                .bind(worker.value)
                .bind(step.term.value)
                .bind(step.now)
                .run());
  note(notifications, step.id, Status::assigned);
  return Outcome::applied;
}

base::Result<Outcome> start(Connection& connection, Notifications& notifications,
                            const Step& step) {
  const std::string id = step.id.to_string();
  ZKP_CHECK(Query(connection,
                  "UPDATE tasks SET status = 'running', started_at = ? "
                  "WHERE id = ? AND attempt = ? AND status = 'assigned'")
                .bind(step.now)
                .bind(id)
                .bind(step.attempt.value)
                .run());
  if (!connection.changed()) return Outcome::superseded;
  ZKP_CHECK(
      Query(connection, "UPDATE attempts SET started_at = ? WHERE task_id = ? AND attempt = ?")
          .bind(step.now)
          .bind(id)
          .bind(step.attempt.value)
          .run());
  note(notifications, step.id, Status::running);
  return Outcome::applied;
}

base::Result<Outcome> complete(Connection& connection, Notifications& notifications,
                               const Step& step, const task::Proof& proof) {
  const std::string id = step.id.to_string();
  ZKP_CHECK(
      Query(connection,
            "UPDATE tasks SET status = 'completed', progress = 1, finished_at = ?, "
            "proof_json = ?, public_signals_json = ?, receipt = ?, "
            "circuit_digest = (SELECT c.circuit_digest FROM circuits c WHERE c.id = circuit_id), "
            "key_digest = (SELECT c.key_digest FROM circuits c WHERE c.id = circuit_id) "
            "WHERE id = ? AND status IN ('pending', 'assigned', 'running')")
          .bind(step.now)
          .bind(proof.proof_json)
          .bind(proof.public_signals_json)
          .bind(proof.receipt)
          .bind(id)
          .run());
  if (!connection.changed()) return Outcome::superseded;
  // This attempt made the proof, even if it was released before. A later attempt that is still
  // running is superseded.
  ZKP_CHECK(Query(connection,
                  "UPDATE attempts SET ended_at = ?, outcome = 'completed' "
                  "WHERE task_id = ? AND attempt = ?")
                .bind(step.now)
                .bind(id)
                .bind(step.attempt.value)
                .run());
  ZKP_CHECK(finish(connection, id, "superseded", step.now));
  note(notifications, step.id, Status::completed);
  return Outcome::applied;
}

base::Result<Outcome> release(Connection& connection, Notifications& notifications,
                              const Step& step, const Store::Release& release) {
  const std::string id = step.id.to_string();
  ZKP_CHECK(Query(connection,
                  "UPDATE tasks SET status = 'pending', not_before = ?, failures = failures + ?, "
                  "losses = losses + ?, "
                  "memory_floor_bytes = max(memory_floor_bytes, ?), progress = 0, "
                  "assigned_at = NULL, started_at = NULL "
                  "WHERE id = ? AND attempt = ? AND status IN ('assigned', 'running')")
                .bind(release.not_before)
                .bind(release.counts() ? 1 : 0)
                .bind(release.is_loss ? 1 : 0)
                .bind(release.memory_floor_bytes)
                .bind(id)
                .bind(step.attempt.value)
                .run());
  if (!connection.changed()) return Outcome::superseded;
  const char* outcome = release.failure ? task::name_of(release.failure->code) : "released";
  ZKP_CHECK(end_attempts(connection, id, outcome, step.now));
  ZKP_CHECK(note_unassigned(connection, id, outcome, step.term, step.now));
  note(notifications, step.id, Status::pending);
  return Outcome::applied;
}

base::Result<Outcome> fail(Connection& connection, Notifications& notifications, const Step& step,
                           const task::Failure& failure) {
  return fail_task(connection, notifications, step.id, step.attempt, failure, step.now);
}

base::Status report_progress(Connection& connection, Notifications& notifications,
                             const std::vector<Store::Progress>& progress) {
  for (const Store::Progress& report : progress) {
    const std::string id = report.id.to_string();
    const double fraction = std::isnan(report.fraction) ? 0 : std::clamp(report.fraction, 0.0, 1.0);
    Query update(connection,
                 "UPDATE tasks SET progress = ? WHERE id = ? AND attempt = ? "
                 "AND status IN ('assigned', 'running') RETURNING status");
    ZKP_TRY(const bool applied, update.bind(fraction).bind(id).bind(report.attempt.value).next());
    if (!applied) continue;
    ZKP_TRY(const Status status, task::parse_status(update.text(0)));
    ZKP_CHECK(update.run());
    note(notifications, report.id, status);
  }
  return {};
}

base::Result<std::vector<TaskId>> fail_overdue(Connection& connection, Notifications& notifications,
                                               std::size_t limit, Time now) {
  std::vector<TaskId> ids;
  {
    Query query(connection,
                "SELECT id FROM tasks WHERE finished_at IS NULL AND deadline_at <= ? "
                "ORDER BY deadline_at LIMIT ?");
    query.bind(now).bind(std::uint64_t{limit});
    ZKP_TRY(ids, read_ids(query));
  }
  const task::Failure failure{task::FailureCode::deadline_exceeded,
                              "the deadline passed before the proof was ready"};
  ZKP_CHECK(fail_tasks(connection, notifications, ids, failure, now));
  return ids;
}

base::Result<Circuit> publish_circuit(Connection& connection, Notifications& notifications,
                                      const Circuit& circuit) {
  const std::string id = circuit.id.to_string();
  const CircuitName name = circuit.id.name();
  ZKP_CHECK(Query(connection,
                  "INSERT INTO circuits (id, project, circuit_type, ready, circuit_digest, "
                  "key_digest, verification_key_json, setup_kind, constraint_count, memory_bytes, "
                  "created_at) VALUES (?, ?, ?, 1, ?, ?, ?, ?, ?, ?, ?) "
                  "ON CONFLICT (id) DO UPDATE SET ready = 1, failure = '', "
                  "circuit_digest = excluded.circuit_digest, key_digest = excluded.key_digest, "
                  "verification_key_json = excluded.verification_key_json, "
                  "setup_kind = excluded.setup_kind, memory_bytes = excluded.memory_bytes, "
                  "constraint_count = excluded.constraint_count WHERE ready = 0")
                .bind(id)
                .bind(name.project.value)
                .bind(name.name)
                .bind(circuit.circuit_digest)
                .bind(circuit.key_digest)
                .bind(circuit.verification_key_json)
                .bind(name_of(circuit.setup_kind))
                .bind(circuit.constraint_count)
                .bind(circuit.memory_bytes)
                .bind(circuit.created_at)
                .run());
  if (connection.changed()) note_circuit(notifications);
  return find_circuit(connection, circuit.id);
}

base::Result<Circuit> register_circuit(Connection& connection, const CircuitName& name,
                                       const Circuit& circuit, const Author& author,
                                       const VersionTerms& terms) {
  ZKP_TRY(const auto standing, find_files(connection, name, circuit));
  if (standing) {
    const std::string id = standing->id.to_string();
    Query update(connection,
                 "UPDATE circuits SET failure = '', wire_count = max(wire_count, ?) WHERE id = ?");
    ZKP_CHECK(update.bind(circuit.wire_count).bind(id).run());
    return find_circuit(connection, standing->id);
  }
  ZKP_CHECK(add_files(connection, name.project, circuit, terms));
  ZKP_TRY(const std::uint64_t last, last_version(connection, name));
  const CircuitId made = statement::RegisteredCircuit{name, last + 1};
  const std::string id = made.to_string();
  const std::string inputs_json = statement::write_input_signals(circuit.inputs);
  ZKP_CHECK(Query(connection,
                  "INSERT INTO circuits (id, project, circuit_type, version, ready, "
                  "circuit_digest, key_digest, program_digest, verification_key_json, setup_kind, "
                  "constraint_count, memory_bytes, created_at, inputs_json, proof_system, "
                  "wire_count) VALUES (?, ?, ?, ?, 1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")
                .bind(id)
                .bind(name.project.value)
                .bind(name.name)
                .bind(last + 1)
                .bind(circuit.circuit_digest)
                .bind(circuit.key_digest)
                .bind(circuit.program_digest)
                .bind(circuit.verification_key_json)
                .bind(name_of(circuit.setup_kind))
                .bind(circuit.constraint_count)
                .bind(circuit.memory_bytes)
                .bind(circuit.created_at)
                .bind(inputs_json)
                .bind(circuit.proof_system)
                .bind(circuit.wire_count)
                .run());
  ZKP_CHECK(log_change(connection,
                       {circuit.created_at, author, name.project, text_of_registration(made)}));
  ZKP_CHECK(replace_failed_version(connection, name, circuit.created_at));
  return find_circuit(connection, made);
}

base::Status set_inputs(Connection& connection, const CircuitId& id,
                        const statement::InputSignals& inputs) {
  const std::string id_text = id.to_string();
  const std::string inputs_json = statement::write_input_signals(inputs);
  // The condition is that of statement::has_final_names().
  ZKP_CHECK(Query(connection,
                  "UPDATE circuits SET inputs_json = "
                  "CASE WHEN inputs_json LIKE '%\"dimensions\":%' THEN inputs_json ELSE ? END "
                  "WHERE id = ? AND version IS NOT NULL AND deleted_at IS NULL")
                .bind(inputs_json)
                .bind(id_text)
                .run());
  if (connection.changed()) return {};
  return Error{ErrorCode::not_found, fmt::format("there is no circuit {}", id_text)};
}

base::Result<Outcome> set_current(Connection& connection, const CircuitName& name,
                                  const Store::VersionChange& change) {
  Query query(connection,
              "SELECT version FROM circuit_names WHERE project = ? AND circuit_type = ?");
  ZKP_TRY(const bool has_current, query.bind(name.project.value).bind(name.name).next());
  const std::uint64_t current = has_current ? query.count(0) : 0;
  if (current == change.to) return Outcome::applied;
  if (!has_current || current != change.from) return Outcome::superseded;
  const auto next = find_circuit(connection, statement::RegisteredCircuit{name, change.to});
  if (!next.ok() && next.error().code == ErrorCode::not_found) return Outcome::superseded;
  if (!next.ok()) return next.error();
  ZKP_CHECK(Query(connection,
                  "UPDATE circuit_names SET version = ? WHERE project = ? AND circuit_type = ?")
                .bind(change.to)
                .bind(name.project.value)
                .bind(name.name)
                .run());
  ZKP_CHECK(log_change(connection, {change.at, change.author, name.project,
                                    text_of_version_change(name.name, change.from, change.to)}));
  return Outcome::applied;
}

base::Result<std::vector<TaskId>> fail_circuit(Connection& connection, Notifications& notifications,
                                               const CircuitId& id, const task::Failure& failure,
                                               Time now) {
  std::vector<TaskId> ids;
  const std::string id_text = id.to_string();
  const std::string why = failure.message.empty() ? task::name_of(failure.code) : failure.message;
  ZKP_CHECK(Query(connection, "UPDATE circuits SET failure = ? WHERE id = ? AND ready = 0")
                .bind(why)
                .bind(id_text)
                .run());
  if (!connection.changed()) return ids;
  note_circuit(notifications);
  {
    Query query(connection, "SELECT id FROM tasks WHERE circuit_id = ? AND status = 'pending'");
    query.bind(id_text);
    ZKP_TRY(ids, read_ids(query));
  }
  ZKP_CHECK(fail_tasks(connection, notifications, ids, failure, now));
  return ids;
}

base::Result<std::size_t> remove_finished(Connection& connection, Time before, std::size_t limit) {
  std::size_t removed = 0;
  Query query(connection,
              "DELETE FROM tasks WHERE id IN (SELECT id FROM tasks WHERE finished_at < ? "
              "ORDER BY finished_at LIMIT ?) RETURNING id");
  query.bind(before).bind(std::uint64_t{limit});
  while (true) {
    ZKP_TRY(const bool there, query.next());
    if (!there) return removed;
    ++removed;
  }
}

}  // namespace zkp::network::store::sqlite
