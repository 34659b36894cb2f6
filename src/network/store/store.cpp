#include "network/store/store.h"

#include <fmt/format.h>

namespace zkp::network::store {

task::Task accepted_task(const Submission& submission) {
  task::Task task;
  task.id = submission.id;
  task.project = submission.project;
  task.statement = submission.statement;
  task.trace = submission.trace;
  task.priority = submission.options.priority;
  task.max_attempts = submission.options.max_attempts;
  task.input_bytes = submission.sealed_inputs.size();
  task.created_at = task.not_before = submission.now;
  if (submission.options.deadline) task.deadline_at = submission.now + *submission.options.deadline;
  return task;
}

base::Status check_room(const Submission& submission, const Pending& pending,
                        std::size_t most_pending) {
  if (pending.of_all >= most_pending && 10 * pending.of_project >= most_pending) {
    return queue_is_full(pending.of_all);
  }
  const std::uint64_t quota = submission.most_pending_of_project;
  return quota > 0 && pending.of_project >= quota ? quota_is_used_up() : base::Status();
}

base::Error queue_is_full(std::uint64_t pending) {
  return {base::ErrorCode::resource_exhausted,
          fmt::format("the queue is full: {} tasks are waiting", pending)};
}

base::Error quota_is_used_up() {
  return {base::ErrorCode::resource_exhausted,
          "the project's quota is used up: too many of its tasks are waiting"};
}

bool may_replace(const Circuit& current, const Circuit& next) {
  if (next.setup_kind == SetupKind::insecure) return false;
  return next.setup_kind > SetupKind::development || current.setup_kind <= SetupKind::development;
}

}  // namespace zkp::network::store
