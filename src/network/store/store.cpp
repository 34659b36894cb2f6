#include "network/store/store.h"

#include <fmt/format.h>

namespace zkp::network::store {

task::Task accepted_task(const Submission& submission) {
  task::Task task;
  task.id = submission.id;
  task.project = submission.project;
  task.statement = submission.statement;
  task.trace = submission.trace;
  task.is_of_visitor = submission.is_of_visitor;
  task.has_upload = submission.has_upload;
  task.priority = submission.options.priority;
  task.max_attempts = submission.options.max_attempts;
  task.input_bytes = submission.sealed_inputs.size();
  task.created_at = task.not_before = submission.now;
  if (submission.options.deadline) task.deadline_at = submission.now + *submission.options.deadline;
  return task;
}

base::Status check_room(const Pending& pending, const PendingLimits& limits) {
  if (pending.of_all >= limits.max_of_all && 10 * pending.of_project >= limits.max_of_all) {
    return queue_is_full(pending.of_all);
  }
  const std::uint64_t quota = limits.max_of_project;
  return quota > 0 && pending.of_project >= quota ? quota_is_used_up() : base::Status();
}

std::uint64_t Batch::large_input_bytes() const {
  std::uint64_t sum = 0;
  for (const Submission& submission : submissions) {
    const std::size_t size_bytes = submission.sealed_inputs.size();
    if (size_bytes > kMaxSmallInputBytes) sum += size_bytes;
  }
  return sum;
}

bool blames_circuit(const task::Task& task) {
  return task.failure && task.failure->code == task::FailureCode::attempts_exhausted &&
         task.max_attempts >= kAttemptsThatJudge &&
         task.statement.inputs == statement::InputKind::signals && !task.is_of_visitor &&
         task.losses == 0;
}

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

base::Error circuit_was_deleted(const CircuitId& id) {
  return {base::ErrorCode::conflict, fmt::format("circuit {} was deleted", id.id_in_project())};
}

Deletion::Facts Deletion::facts_of(const std::vector<Version>& all_of_name) const {
  Facts facts;
  std::size_t found = 0;
  for (const Version& version : all_of_name) {
    if (!versions.contains(version.number)) continue;
    ++found;
    facts.unfinished_tasks += version.unfinished_tasks;
    if (version.is_current) facts.leaves_no_current = all_of_name.size() > versions.size();
  }
  facts.all_exist = found == versions.size();
  return facts;
}

base::Status Deletion::check(const Facts& facts) const {
  const std::string what =
      versions.size() > 1 ? name.name : fmt::format("{}@{}", name.name, versions.begin()->first);
  if (!facts.all_exist) {
    return base::Error{base::ErrorCode::not_found, fmt::format("there is no circuit '{}'", what)};
  }
  if (facts.leaves_no_current) {
    return base::Error{base::ErrorCode::conflict,
                       fmt::format("the current version of {0} cannot be deleted while others "
                                   "remain: make one of them current first, or delete all of {0}",
                                   name.name)};
  }
  if (facts.unfinished_tasks == 0) return {};
  const bool is_one = facts.unfinished_tasks == 1;
  return base::Error{base::ErrorCode::conflict,
                     fmt::format("{} unfinished {} {}: wait for {}, or cancel {}",
                                 facts.unfinished_tasks, is_one ? "task needs" : "tasks need", what,
                                 is_one ? "it" : "them", is_one ? "it" : "them")};
}

AuditEntry Deletion::audit_entry() const {
  std::string list;
  for (const auto& [version, file_bytes] : versions) {
    list += fmt::format("{}{}@{}", list.empty() ? "" : ", ", name.name, version);
  }
  return {at, author, name.project, "deleted " + list};
}

std::set<std::string> files_of(const Circuit& circuit) {
  std::set<std::string> digests{circuit.circuit_digest, circuit.key_digest, circuit.program_digest};
  digests.erase("");
  return digests;
}

base::Error no_deleted_circuit(const std::string& id_or_digest) {
  return {base::ErrorCode::not_found, fmt::format("no deleted circuit is {}", id_or_digest)};
}

bool may_replace(const Circuit& current, const Circuit& next) {
  if (next.setup_kind == SetupKind::insecure) return false;
  return next.setup_kind > SetupKind::development || current.setup_kind <= SetupKind::development;
}

}  // namespace zkp::network::store
