#include "cluster/store/tasks.h"

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"

namespace zkp::cluster::store {

RequestIdentity RequestIdentity::hashed(const ProjectId& project) const {
  if (key.empty()) return {};
  const std::string lines = project.value + "\n" + key;
  const auto hash = [](const std::string& text) {
    return base::to_hex(base::sha256(base::as_bytes(text)));
  };
  const auto mixed = [&](const std::string& digest) {
    return digest.empty() ? digest : hash(lines + "\n" + digest);
  };
  // A client's key has no space, so the prefix tells the two forms apart.
  return {"hash " + hash(lines), mixed(request_digest), mixed(values_digest)};
}

task::Task accepted_task(const Submission& submission) {
  task::Task task;
  task.id = submission.id;
  task.project = submission.project;
  task.statement = submission.statement;
  task.trace = submission.trace;
  task.labels = submission.options.labels;
  task.submitter = submission.submitter;
  task.is_from_visitor = submission.is_from_visitor;
  task.has_upload = submission.has_upload;
  task.priority = submission.options.priority;
  task.max_attempts = submission.options.max_attempts;
  task.input_bytes = submission.sealed_inputs.size();
  task.created_at = task.not_before = submission.now;
  if (submission.options.deadline) task.deadline_at = submission.now + *submission.options.deadline;
  return task;
}

base::Status check_room(const Pending& pending, const PendingLimits& limits) {
  if (pending.total >= limits.max_total && 10 * pending.in_project >= limits.max_total) {
    return queue_is_full(pending.total);
  }
  const std::uint64_t quota = limits.max_in_project;
  return quota > 0 && pending.in_project >= quota ? quota_is_used_up() : base::Status();
}

std::uint64_t Batch::large_input_bytes() const {
  std::uint64_t sum = 0;
  for (const Submission& submission : submissions) {
    const std::size_t size_bytes = submission.sealed_inputs.size();
    if (size_bytes > kMaxSmallInputBytes) sum += size_bytes;
  }
  return sum;
}

base::Result<TaskHistory> TaskStore::history_of(const TaskId& id) {
  TaskHistory history;
  ZKP_TRY(history.task, find(id));
  if (history.task.attempt.value > 0) {
    ZKP_TRY(history.attempts, attempts_of(id));
  }
  return history;
}

base::Result<std::vector<task::Task>> TaskStore::list(const TaskFilter& filter) {
  ZKP_TRY(TaskPage page, search(filter));
  return std::move(page.tasks);
}

base::Error no_task(const TaskId& id) {
  return {base::ErrorCode::not_found, "there is no task " + id.to_string()};
}

base::Error no_inputs(const TaskId& id) {
  return {base::ErrorCode::not_found, "there are no inputs of task " + id.to_string()};
}

base::Error task_has_ended(const task::Task& task) {
  return {base::ErrorCode::conflict,
          fmt::format("task {} is already {}", task.id.to_string(), name_of(task.status))};
}

base::Error task_id_is_taken() { return {base::ErrorCode::conflict, "another task has this id"}; }

base::Error key_was_used() {
  return {base::ErrorCode::conflict, "the idempotency key was used for another request"};
}

base::Error queue_is_full(std::uint64_t pending) {
  return {base::ErrorCode::resource_exhausted,
          fmt::format("the queue is full: {} tasks are waiting", pending)};
}

base::Error quota_is_used_up() {
  return {base::ErrorCode::resource_exhausted,
          "the project's quota is used up: too many of its tasks are waiting"};
}

task::Failure deadline_failure() {
  return {task::FailureCode::deadline_exceeded, "the deadline passed before the proof was ready"};
}

}  // namespace zkp::cluster::store
