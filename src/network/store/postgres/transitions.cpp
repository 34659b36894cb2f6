#include "network/store/postgres/transitions.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "network/store/postgres/rows.h"
#include "network/store/upload_store.h"

namespace zkp::network::store::postgres {
namespace {

using base::Error;
using base::ErrorCode;
using base::Time;
using task::Status;
using task::Task;

constexpr Query kSubmit{
    "submit",
    "SELECT outcome, earlier_id::text, pending, newly_wanted FROM submit_one($1, $2, $3, $4, $5, "
    "$6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19)"};
constexpr Query kCancel{"cancel",
                        "SELECT " ZKP_TASK_COLUMNS
                        ", c.applied FROM cancel_task($1, $2) c, LATERAL (SELECT (c.task).*) t"};
constexpr Query kTakeLeadership{"begin_term", "SELECT begin_term($1)"};
constexpr Query kRelease{"release", "SELECT release_task($1, $2, $3, $4, $5, $6, $7, $8)"};
constexpr Query kLose{"lose", "SELECT lose_task($1, $2, $3, $4, $5, $6, $7, $8)"};
constexpr Query kFail{"fail", "SELECT fail_task($1, $2, $3, $4, $5, $6)"};
constexpr Query kProgress{"progress",
                          "SELECT task_id::text, task_status FROM note_progress($1, $2, $3, $4)"};
constexpr Query kFailOverdue{"fail_overdue",
                             "SELECT id::text FROM fail_overdue($1, $2, $3, $4, $5) id"};
constexpr Query kPublishCircuit{"publish_circuit",
                                "SELECT publish_circuit($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)"};
// The condition is that of statement::has_final_names().
constexpr Query kSetInputs{
    "set_inputs",
    "UPDATE circuits SET inputs_json = "
    "CASE WHEN inputs_json LIKE '%\"dimensions\":%' THEN inputs_json ELSE $2 END "
    "WHERE id = $1 AND version IS NOT NULL RETURNING id"};
// It logs only a change: all parts of a statement see the tables as they were before it.
constexpr Query kSetCurrent{
    "set_current",
    "WITH change AS MATERIALIZED (SELECT set_current_version($1, $2, $3, $4) AS applied), "
    "logged AS (INSERT INTO audit_log (at, author, project, change) "
    "SELECT $5::timestamptz, $6::text, $1, $7::text FROM change, circuit_names n "
    "WHERE applied AND n.project = $1 AND n.circuit_type = $2 AND n.version <> $4) "
    "SELECT applied FROM change"};
constexpr Query kFailCircuit{"fail_circuit",
                             "SELECT id::text FROM fail_circuit($1, $2, $3, $4, $5) id"};
constexpr Query kRemoveFinished{"remove_finished", "SELECT remove_finished($1, $2, $3)"};

// A transition of one task by the leader.
Call one_task(const Query& query, const Step& step) {
  Call call{&query, {}, Call::Turn::one_task, step.id.to_string()};
  call.params.count(step.term.value).id(step.id).count(step.attempt.value);
  return call;
}

}  // namespace

constexpr Query kEvictLeaders{"evict_leaders", "SELECT evict_leaders()"};

Call submit(const Submission& submission, std::size_t max_pending) {
  const task::Options& options = submission.options;
  std::optional<Time> deadline_at;
  if (options.deadline) deadline_at = submission.now + *options.deadline;
  Call call{&kSubmit, {}, Call::Turn::submission, submission.statement.circuit.to_string()};
  call.params.id(submission.id)
      .text(submission.project.value)
      .text(submission.statement.circuit.name().name)
      .text(submission.statement.circuit.to_string())
      .text(name_of(submission.statement.inputs))
      .bytes(submission.sealed_inputs)
      .text(submission.expected.json)
      .number(options.priority)
      .number(options.max_attempts)
      .number(task::queue_rank(submission.now, options.priority))
      .time(submission.now)
      .time(deadline_at)
      .text_or_null(submission.idempotency_key)
      .text(submission.request_digest)
      .count(max_pending)
      .count(submission.max_pending_of_project)
      .text(submission.trace.to_string())
      .flag(submission.is_of_visitor)
      .flag(submission.has_upload);
  return call;
}

base::Result<SubmitAnswer> read_submitted(const Rows& rows, const Submission& submission) {
  const std::string outcome = rows.text(0, 0);
  if (outcome == "created") return SubmitAnswer{std::nullopt, rows.flag(0, 3)};
  if (outcome == "earlier") {
    ZKP_TRY(const TaskId earlier, read_id(rows, 0, 1));
    return SubmitAnswer{earlier, false};
  }
  if (outcome == "full") return queue_is_full(rows.unsigned_number(0, 2));
  if (outcome == "project_full") return quota_is_used_up();
  if (outcome == "deleted") return circuit_was_deleted(submission.statement.circuit);
  if (outcome == "upload_lost") return no_upload(submission.id);
  if (outcome == "key_taken") return key_was_used();
  return Error{ErrorCode::conflict, "another task has this id"};
}

Call cancel(const TaskId& id, Time now) {
  Call call{&kCancel, {}, Call::Turn::one_task, id.to_string()};
  call.params.id(id).time(now);
  return call;
}

base::Result<Task> read_cancelled(const Rows& rows, const TaskId& id) {
  if (rows.empty()) {
    return Error{ErrorCode::not_found, fmt::format("there is no task {}", id.to_string())};
  }
  ZKP_TRY(Task task, read_task(rows, 0));
  if (rows.flag(0, kTaskColumns)) return task;
  return Error{ErrorCode::conflict,
               fmt::format("task {} is already {}", id.to_string(), task::name_of(task.status))};
}

Call take_leadership(Term term) {
  Call call{&kTakeLeadership, {}, Call::Turn::alone, {}};
  call.params.count(term.value);
  return call;
}

Call release(const Step& step, const Store::Release& release) {
  Call call = one_task(release.is_loss ? kLose : kRelease, step);
  call.params.time(release.not_before)
      .number(release.counts() ? 1 : 0)
      .count(release.memory_floor_bytes)
      .text(release.failure ? task::name_of(release.failure->code) : "released")
      .time(step.now);
  return call;
}

Call fail(const Step& step, const task::Failure& failure) {
  Call call = one_task(kFail, step);
  call.params.text(task::name_of(failure.code)).text(failure.message).time(step.now);
  return call;
}

Call report_progress(Term term, const std::vector<Store::Progress>& progress) {
  std::vector<TaskId> ids;
  std::vector<std::uint64_t> attempts;
  std::vector<double> fractions;
  for (const Store::Progress& report : progress) {
    ids.push_back(report.id);
    attempts.push_back(report.attempt.value);
    fractions.push_back(std::isnan(report.fraction) ? 0 : std::clamp(report.fraction, 0.0, 1.0));
  }
  Call call{&kProgress, {}, Call::Turn::many_tasks, {}};
  call.params.count(term.value).ids(ids).counts(attempts).reals(fractions);
  return call;
}

base::Result<Notifications> read_progress_notifications(const Rows& rows) {
  Notifications notifications;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(const TaskId id, read_id(rows, row, 0));
    ZKP_TRY(const Status status, task::parse_status(rows.text(row, 1)));
    notifications.push_back({Notification::Kind::task_changed, id, status});
  }
  return notifications;
}

Call fail_overdue(Term term, std::size_t limit, Time now) {
  Call call{&kFailOverdue, {}, Call::Turn::many_tasks, {}};
  call.params.count(term.value)
      .count(limit)
      .text(task::name_of(task::FailureCode::deadline_exceeded))
      .text("the deadline passed before the proof was ready")
      .time(now);
  return call;
}

base::Result<std::vector<TaskId>> read_ids(const Rows& rows) {
  std::vector<TaskId> ids;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(const TaskId id, read_id(rows, row, 0));
    ids.push_back(id);
  }
  return ids;
}

Call publish_circuit(Term term, const Circuit& circuit) {
  Call call{&kPublishCircuit, {}, Call::Turn::alone, {}};
  call.params.count(term.value)
      .text(circuit.id.to_string())
      .text(circuit.id.name().name)
      .text(circuit.circuit_digest)
      .text(circuit.key_digest)
      .text(circuit.verification_key_json)
      .text(name_of(circuit.setup_kind))
      .count(circuit.constraint_count)
      .count(circuit.memory_bytes)
      .time(circuit.created_at);
  return call;
}

Call set_inputs(const CircuitId& id, const statement::InputSignals& inputs) {
  Call call{&kSetInputs, {}, Call::Turn::alone, {}};
  call.params.text(id.to_string()).text(statement::write_input_signals(inputs));
  return call;
}

Call set_current(const CircuitName& name, const Store::VersionChange& change) {
  Call call{&kSetCurrent, {}, Call::Turn::alone, {}};
  call.params.text(name.project.value)
      .text(name.name)
      .count(change.from)
      .count(change.to)
      .time(change.at)
      .text(change.author.name)
      .text(text_of_version_change(name.name, change.from, change.to));
  return call;
}

Call fail_circuit(Term term, const CircuitId& id, const task::Failure& failure, Time now) {
  Call call{&kFailCircuit, {}, Call::Turn::alone, {}};
  call.params.count(term.value)
      .text(id.to_string())
      .text(task::name_of(failure.code))
      .text(failure.message)
      .time(now);
  return call;
}

Call remove_finished(Term term, Time before, std::size_t limit) {
  Call call{&kRemoveFinished, {}, Call::Turn::many_tasks, {}};
  call.params.count(term.value).time(before).count(limit);
  return call;
}

}  // namespace zkp::network::store::postgres
