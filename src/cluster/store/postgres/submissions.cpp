#include "cluster/store/postgres/submissions.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr PgQuery kFindTask{"find_task",
                            "SELECT " ZKP_TASK_COLUMNS " FROM tasks t WHERE t.id = $1"};
// The query returns one row with the counts even if no task has one of the keys.
constexpr PgQuery kAdmissionState{
    "admission_state",
    "SELECT " ZKP_TASK_COLUMNS
    ", t.idempotency_key, t.request_digest, p.of_all, p.of_project, t.values_digest "
    "FROM (SELECT total_count('pending') AS of_all, pending_of($1) AS of_project OFFSET 0) p "
    "LEFT JOIN tasks_with_keys($1, $2) t ON true"};
// In both submissions, $1 to $14 are the fields of the SQL type new_task (arrays in a batch).
constexpr PgQuery kSubmit{
    "submit",
    "SELECT outcome, pending, newly_wanted, earlier_id::text FROM submit_one($1::text::uuid, $15, "
    "$2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $16, $17, $14, $18, $19, $20, $21)"};
constexpr PgQuery kSubmitAll{
    "submit_all",
    "SELECT " ZKP_TASK_COLUMNS
    ", s.outcome, s.pending, s.newly_wanted, s.held_bytes FROM submit_batch($15, "
    "ARRAY(SELECT ROW(b.*)::new_task FROM "
    "unnest($1::text[]::uuid[], $2::text[], $3::text[], $4::text[], $5::bytea[], $6::text[], "
    "$7::bigint[], $8::bigint[], $9::bigint[], $10::timestamptz[], $11::timestamptz[], "
    "$12::text[], $13::text[], $14::text[]) b), $16, $17, NULL, $18, $19, $20, $21) "
    "WITH ORDINALITY s CROSS JOIN LATERAL (SELECT (s.earlier).*) t ORDER BY s.ordinality"};

Params fields_of(const Submission& submission) {
  const task::Task task = accepted_task(submission);
  const CircuitId& circuit = task.statement.circuit;
  Params fields;
  fields.text(task.id.to_string()).text(circuit.name().name).text(circuit.to_string());
  fields.text(name_of(task.statement.inputs));
  fields.bytes(submission.sealed_inputs).text(submission.expected.json);
  fields.number(task.priority).number(task.max_attempts);
  fields.number(task::queue_rank(task.created_at, task.priority));
  fields.time(task.created_at).time(task.deadline_at);
  fields.text_or_null(submission.idempotency_key);
  fields.text(submission.request_digest + ' ' + submission.values_digest);
  fields.text(task.trace.to_string());
  return fields;
}

// Adds the parameters $15 to $19.
void add_sender(const Submission& submission, std::size_t max_pending, Params& params) {
  params.text(submission.project.value).count(max_pending);
  params.count(submission.max_pending_of_project).flag(submission.is_from_visitor);
  params.text(submission.submitter);
}

// Adds an array with the labels of each task, or NULL if no task has any.
void add_labels(const Batch& batch, Params& params) {
  std::vector<Params> labels;
  bool has_any = false;
  for (const Submission& submission : batch.submissions) {
    labels.emplace_back().text_or_null(task::labels_to_text(submission.options.labels));
    has_any = has_any || !submission.options.labels.empty();
  }
  has_any ? params.columns(labels, {Params::Type::text}) : params.null();
}

base::Error refusal(const std::string& outcome, std::uint64_t pending,
                    const Submission& submission) {
  if (outcome == "full") return queue_is_full(pending);
  if (outcome == "project_full" || outcome == "too_many") return quota_is_used_up();
  if (outcome == "deleted") return circuit_was_deleted(submission.statement.circuit);
  if (outcome == "upload_lost") return no_upload(submission.id);
  if (outcome == "key_taken") return key_was_used();
  return task_id_is_taken();
}

base::Result<Submitted> result_in_batch(const Row& row, const Submission& submission,
                                        const Batch& batch) {
  const std::string outcome = row.text(kTaskColumns);
  if (outcome == "created") return Submitted{accepted_task(submission), true};
  if (outcome == "earlier") {
    ZKP_TRY(task::Task task, read_task(row));
    return Submitted{std::move(task), false};
  }
  if (outcome == "no_bytes") {
    ZKP_CHECK(check_input_bytes(row.unsigned_number(kTaskColumns + 3), batch.large_input_bytes(),
                                batch.max_input_bytes));
  }
  return refusal(outcome, row.unsigned_number(kTaskColumns + 1), submission);
}

}  // namespace

base::Result<Submitted> submit(PgDatabase& database, const Submission& submission,
                               std::size_t max_pending) {
  Call call{&kSubmit, fields_of(submission), Call::Turn::submission,
            submission.statement.circuit.to_string()};
  add_sender(submission, max_pending, call.params);
  call.params.flag(submission.has_upload);
  call.params.text_or_null(task::labels_to_text(submission.options.labels));
  ZKP_TRY(const Rows rows, database.writer.run(std::move(call)));
  const std::string outcome = rows.text(0, 0);
  if (outcome == "earlier") {
    ZKP_TRY(const TaskId earlier, TaskId::parse(rows.text(0, 3)));
    ZKP_TRY(task::Task task, find_task(database, earlier));
    return Submitted{std::move(task), false};
  }
  if (outcome != "created") return refusal(outcome, rows.unsigned_number(0, 1), submission);
  Notifications notifications;
  if (rows.flag(0, 2)) notifications.push_back(kCircuitChanged);
  notifications.push_back({Notification::Kind::submitted, submission.id, task::Status::pending});
  database.announce(notifications);
  return Submitted{accepted_task(submission), true};
}

base::Result<std::vector<base::Result<Submitted>>> submit_all(PgDatabase& database,
                                                              const Batch& batch,
                                                              std::size_t max_pending) {
  const Submission& first = batch.submissions.front();
  const ProjectTurns::Turn turn(database.turns, first.project.value);
  using enum Params::Type;
  std::vector<Params> tasks;
  tasks.reserve(batch.submissions.size());
  for (const Submission& submission : batch.submissions) tasks.push_back(fields_of(submission));
  Params params;
  params.columns(tasks, {text, text, text, text, bytea, text, bigint, bigint, bigint, timestamptz,
                         timestamptz, text, text, text});
  add_sender(first, max_pending, params);
  add_labels(batch, params.count(batch.max_input_bytes));
  ZKP_TRY(const Rows rows, run_separately(database.lock_pool, kSubmitAll, params));
  if (static_cast<std::size_t>(rows.count()) != batch.submissions.size()) {
    return base::Error{base::ErrorCode::internal, "database: want a row for each task of a batch"};
  }
  std::vector<base::Result<Submitted>> results;
  Notifications notifications;
  if (rows.flag(0, kTaskColumns + 2)) notifications.push_back(kCircuitChanged);
  int row = 0;
  for (const Submission& submission : batch.submissions) {
    const auto& result = results.emplace_back(result_in_batch(rows[row++], submission, batch));
    if (!result.ok() || !result->created) continue;
    notifications.push_back({Notification::Kind::submitted, submission.id, task::Status::pending});
  }
  database.announce(notifications);
  return results;
}

base::Result<AdmissionState> admission_state(PgDatabase& database, const ProjectId& project,
                                             const std::vector<std::string>& idempotency_keys) {
  constexpr int kAt = kTaskColumns;
  ZKP_TRY(
      const Rows rows,
      database.pool.read(kAdmissionState, Params().text(project.value).texts(idempotency_keys)));
  AdmissionState found{
      .pending = {rows.unsigned_number(0, kAt + 2), rows.unsigned_number(0, kAt + 3)},
      .earlier = {}};
  for (int row = 0; row < rows.count() && !rows.is_null(row, 0); ++row) {
    ZKP_TRY(task::Task task, read_task(rows[row]));
    found.earlier[rows.text(row, kAt)] = {std::move(task), rows.text(row, kAt + 1),
                                          rows.text(row, kAt + 4)};
  }
  return found;
}

base::Result<task::Task> find_task(PgDatabase& database, const TaskId& id) {
  ZKP_TRY(const Rows rows, database.pool.read(kFindTask, Params().id(id)));
  if (rows.empty()) return no_task(id);
  return read_task(rows[0]);
}

}  // namespace zkp::cluster::store::postgres
