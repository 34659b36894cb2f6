#include "network/store/postgres/batches.h"

#include "network/store/postgres/rows.h"
#include "network/store/upload_store.h"

namespace zkp::network::store::postgres {
namespace {

// The arrays are the fields of new_task.
constexpr Query kSubmitAll{
    "submit_all",
    "SELECT " ZKP_TASK_COLUMNS
    ", s.outcome, s.pending, s.newly_wanted, s.held_bytes FROM submit_batch($15, "
    "ARRAY(SELECT ROW(b.*)::new_task FROM "
    "unnest($1::text[]::uuid[], $2::text[], $3::text[], $4::text[], $5::bytea[], $6::text[], "
    "$7::bigint[], $8::bigint[], $9::bigint[], $10::timestamptz[], $11::timestamptz[], "
    "$12::text[], $13::text[], $14::text[]) b), $16, $17, NULL, $18, $19) WITH ORDINALITY s "
    "CROSS JOIN LATERAL (SELECT (s.earlier).*) t ORDER BY s.ordinality"};

Params fields_of(const Submission& submission) {
  const task::Options& options = submission.options;
  std::optional<base::Time> deadline_at;
  if (options.deadline) deadline_at = submission.now + *options.deadline;
  Params fields;
  fields.text(submission.id.to_string())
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
      .text(submission.trace.to_string());
  return fields;
}

base::Result<Submitted> result_of(const Rows& rows, int row, const Submission& submission,
                                  const Batch& batch) {
  const std::string outcome = rows.text(row, kTaskColumns);
  if (outcome == "created") return Submitted{accepted_task(submission), true};
  if (outcome == "earlier") {
    ZKP_TRY(task::Task task, read_task(rows, row));
    return Submitted{std::move(task), false};
  }
  if (outcome == "full") return queue_is_full(rows.unsigned_number(row, kTaskColumns + 1));
  if (outcome == "project_full" || outcome == "too_many") return quota_is_used_up();
  if (outcome == "deleted") return circuit_was_deleted(submission.statement.circuit);
  if (outcome == "key_taken") return key_was_used();
  if (outcome == "no_bytes") {
    ZKP_CHECK(check_input_bytes(rows.unsigned_number(row, kTaskColumns + 3),
                                batch.large_input_bytes(), batch.max_input_bytes));
  }
  return base::Error{base::ErrorCode::conflict, "another task has this id"};
}

}  // namespace

Call submit_all(const Batch& batch, std::size_t max_pending) {
  using enum Params::Type;
  std::vector<Params> tasks;
  tasks.reserve(batch.submissions.size());
  for (const Submission& submission : batch.submissions) tasks.push_back(fields_of(submission));
  const Submission& first = batch.submissions.front();
  Call call{&kSubmitAll, {}, Call::Turn::alone, {}};
  call.params
      .columns(tasks, {text, text, text, text, bytea, text, bigint, bigint, bigint, timestamptz,
                       timestamptz, text, text, text})
      .text(first.project.value)
      .count(max_pending)
      .count(first.max_pending_of_project)
      .flag(first.is_of_visitor)
      .count(batch.max_input_bytes);
  return call;
}

base::Result<BatchAnswer> read_batch(const Rows& rows, const Batch& batch) {
  if (static_cast<std::size_t>(rows.count()) != batch.submissions.size()) {
    return base::Error{base::ErrorCode::internal, "database: want a row for each task of a batch"};
  }
  BatchAnswer answer;
  if (rows.flag(0, kTaskColumns + 2)) {
    answer.notifications.push_back({Notification::Kind::circuit_changed, {}, {}});
  }
  int row = 0;
  for (const Submission& submission : batch.submissions) {
    const auto& result = answer.results.emplace_back(result_of(rows, row++, submission, batch));
    if (!result.ok() || !result->created) continue;
    answer.notifications.push_back(
        {Notification::Kind::submitted, submission.id, task::Status::pending});
  }
  return answer;
}

}  // namespace zkp::network::store::postgres
