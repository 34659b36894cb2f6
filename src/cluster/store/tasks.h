#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "cluster/store/activity.h"
#include "cluster/store/aliases.h"
#include "cluster/store/inventory.h"
#include "cluster/store/usage.h"
#include "statement/statement.h"

// The tasks in the store: their submission, their queues, and the transitions that the leader
// makes. store.h has the rules that hold for all calls.
namespace zkp::cluster::store {

// What recognizes a repeated request: the client's idempotency key, and keyed hashes of the
// request's text and of its values. All are empty if the client has sent no key.
//
// Equal requests have equal digests, so only hashed() is stored. It hides the key, and mixes it
// into the digests. These then differ between tasks, and nobody can test a guess of the inputs
// without the idempotency key.
struct RequestIdentity {
  std::string key, request_digest = {}, values_digest = {};

  // Leaves empty members empty. PostgreSQL's hash_keys_of() must give the same result.
  [[nodiscard]] RequestIdentity hashed(const ProjectId& project) const;
};

// A client's request for one proof, as a gateway hands it to the store.
struct Submission {
  TaskId id;
  ProjectId project;
  statement::Statement statement;
  base::Trace trace;
  // The inputs, encrypted for the workers.
  base::Bytes sealed_inputs;
  // The public signals that the proof must have.
  statement::ExpectedSignals expected;
  task::Options options;
  // If a task of the project has the same idempotency key, submit() returns that task if the digest
  // of the request's text or that of its values is also the same, and fails with `conflict` if not.
  // A key lasts as long as its task. An empty key or values_digest matches no task. REQUIRES: The
  // digests have no spaces. Gateways pass a result of RequestIdentity::hashed().
  std::string idempotency_key, request_digest, values_digest = {};
  // The project's quota of pending tasks, or 0 if it has none. Processes that submit at the same
  // time can exceed it by a few tasks.
  std::uint64_t max_pending_of_project = 0;
  base::Time now;
  std::string submitter = {};  // See Task::submitter.
  // A Batch cannot contain submissions with has_upload.
  bool is_from_visitor = false;  // An application's user has submitted the task with a token.
  bool has_upload = false;       // The inputs are the upload that has the task's id.
};
// Returns the new task in its first state.
task::Task accepted_task(const Submission& submission);

struct Pending {
  std::uint64_t total = 0, in_project = 0;
};
// Limits on the numbers of pending tasks. Each project may have a tenth of `max_total` even if the
// queue is full, so that one project cannot keep the others out.
struct PendingLimits {
  std::uint64_t max_total = 0;
  std::uint64_t max_in_project = 0;  // 0 means no quota.
};
// Fails with resource_exhausted if there is no room for another task.
base::Status check_room(const Pending& pending, const PendingLimits& limits);

// Only inputs above this size count towards a project's limit of bytes (check_input_bytes()).
inline constexpr std::size_t kMaxSmallInputBytes = 64 << 10;

// Submissions that are stored with one commit.
// REQUIRES: there is at least one submission. All have the same project, submitter,
// is_from_visitor and quota, and no two have the same id or idempotency key.
struct Batch {
  std::vector<Submission> submissions;
  // The project's limit for uploads and large inputs. If the batch exceeds it, no task is created.
  std::uint64_t max_input_bytes = kNoLimit;

  // Returns the total size of the inputs that are larger than kMaxSmallInputBytes.
  [[nodiscard]] std::uint64_t large_input_bytes() const;
};

struct Submitted {
  task::Task task;
  // False if `task` is from an earlier submission with the same idempotency key.
  bool created;
};

// A task that was submitted with an idempotency key, and the digests of its request.
struct Earlier {
  task::Task task;
  std::string request_digest;
  std::string values_digest;  // Old tasks were stored without it.

  [[nodiscard]] bool has_values(const std::string& digest) const {
    return !digest.empty() && digest == values_digest;
  }
};
// The facts by which a gateway decides whether to admit a submission, before it spends time on it.
struct AdmissionState {
  Pending pending;
  // The tasks that already have one of the idempotency keys, by key.
  std::map<std::string, Earlier> earlier;
};

struct TaskFilter {
  ProjectId project = statement::kDefaultProject;
  std::optional<task::Status> status;
  // The CircuitName::name of the tasks, or empty for all circuits.
  std::string circuit_type;
  // The TaskPage::next of the previous page. Only older tasks are listed.
  std::optional<TaskId> before;
  std::size_t limit = 50;
  std::vector<std::string> labels = {};  // A task must have each of these, given as KEY=VALUE.
  WorkerId worker = {};                  // The worker of the latest attempt, or empty for any.
  // A task must have been created at `created_from` or later, and before `created_until`.
  std::optional<base::Time> created_from = {}, created_until = {};
  // One version or shape of `circuit_type`, as CircuitId::to_string() writes it, or empty for all.
  std::string circuit_id = {};
  std::string id_suffix = {};  // The last characters of the task's id, in lower case.
  // A page ends after this many tasks that do not match, which bounds the time of a call.
  std::size_t max_skipped = 10'000;
};
struct TaskPage {
  std::vector<task::Task> tasks;
  std::optional<TaskId> next;  // It is missing on the last page.
};

struct TaskHistory {
  task::Task task;
  std::vector<task::AttemptRecord> attempts = {};
};

// What filters and limits need to know about a task. Unlike a task with its proof, it is small.
struct TaskOutline {
  TaskId id;
  task::Status status = task::Status::pending;
  std::string circuit_type;
  task::Labels labels;
  std::uint64_t result_bytes = 0;  // The size of the proof, its public signals and the labels.
};

struct Counts {
  std::size_t pending = 0, assigned = 0, running = 0, completed = 0, failed = 0, cancelled = 0;
};

class TaskStore {
 public:
  virtual ~TaskStore() = default;

  // Adds a task and, if its circuit has no key, marks the circuit as wanted. `max_pending` limits
  // the pending tasks of the whole network. Fails if check_room() does. Fails with `conflict` if
  // the id exists, if the circuit was deleted or revoked, or if another request has the idempotency
  // key, and with not_found if the task's upload does not exist.
  virtual base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) = 0;
  // Submits each task of the batch in turn, and returns the results in the same order. Other
  // projects do not wait for a batch, so tasks that are added meanwhile can exceed the limits.
  virtual base::Result<std::vector<base::Result<Submitted>>> submit_all(
      const Batch& batch, std::size_t max_pending) = 0;
  virtual base::Result<AdmissionState> admission_state(
      const ProjectId& project, const std::vector<std::string>& idempotency_keys) = 0;

  // Up to data format 5, tasks had plain idempotency keys. These two calls replace such keys and
  // their digests by RequestIdentity::hashed(). The first one does so for the given keys.
  virtual base::Status hash_keys(const ProjectId& project,
                                 const std::vector<std::string>& plain_keys) = 0;
  // Goes through the next `limit` tasks, and returns whether all keys are hashed now. The store
  // remembers the position.
  virtual base::Result<bool> hash_next_keys(std::size_t limit) = 0;

  // Fails with `conflict` if the task has ended, and with not_found if it does not exist.
  virtual base::Result<task::Task> cancel(const TaskId& id, base::Time now) = 0;

  // Fails with not_found if the task does not exist.
  virtual base::Result<task::Task> find(const TaskId& id) = 0;
  // Returns a task's attempts, oldest first. The list is empty if the task does not exist.
  virtual base::Result<std::vector<task::AttemptRecord>> attempts_of(const TaskId& id) = 0;
  // Returns the results of both calls above. A driver may save a round trip.
  virtual base::Result<TaskHistory> history_of(const TaskId& id);
  // Returns a task's encrypted inputs. They are deleted when it ends, which gives not_found.
  virtual base::Result<base::Bytes> sealed_inputs(const TaskId& id) = 0;
  struct Unfinished {
    task::Task task;
    statement::ExpectedSignals expected;
    std::string key_digest = {};  // It is empty if the circuit has no key.
  };
  // Returns the tasks with their expected signals, except those that have ended or do not exist.
  virtual base::Result<std::map<TaskId, Unfinished>> find_unfinished(
      const std::vector<TaskId>& ids) = 0;
  // These two return those of the tasks that exist in the project, in any order.
  // REQUIRES: no id is given twice.
  virtual base::Result<std::vector<task::Task>> find_all(const ProjectId& project,
                                                         const std::vector<TaskId>& ids) = 0;
  virtual base::Result<std::vector<TaskOutline>> outlines(const ProjectId& project,
                                                          const std::vector<TaskId>& ids) = 0;
  // Returns a page of the tasks that match, newest first. It can be short although more follow.
  virtual base::Result<TaskPage> search(const TaskFilter& filter) = 0;
  base::Result<std::vector<task::Task>> list(const TaskFilter& filter);
  // Returns all tasks that are assigned or running. A new leader takes them over.
  virtual base::Result<std::vector<task::Task>> in_flight() = 0;
  // Returns the first `limit` claimable tasks of each queue (task/queue.h), in the order in which
  // they should run. If `abilities` describes the workers, a driver may save time by leaving out
  // the queues that no worker can run. For a project with very many queues, it may then return only
  // the first tasks that a worker can run (see QueuedTask::is_partial). With `only`, the other
  // projects are left out, and cost no time.
  virtual base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, base::Time now, const std::optional<task::Abilities>& abilities = {},
      const std::optional<task::SomeProjects>& only = {}) = 0;
  // Returns the time of the leader's next timer, if any: the earliest deadline of an unfinished
  // task, or the earliest not_before of a released task that is later than `now`.
  virtual base::Result<std::optional<base::Time>> next_due(base::Time now) = 0;

  virtual base::Result<Counts> counts() = 0;
  // Returns when the oldest pending task was submitted, if there is one.
  virtual base::Result<std::optional<base::Time>> oldest_pending() = 0;
  // Summarizes the project's tasks in an interval. It reads each task, so keep the interval short.
  virtual base::Result<Activity> activity(const ProjectId& project, const Interval& interval) = 0;
  // Returns the unfinished work, sorted by the memory that it needs. It reads each unfinished task.
  virtual base::Result<std::vector<Backlog>> backlog() = 0;

  // The leader's transitions follow. The functions of the same names in task/transitions.h define
  // their effects. A transition is `superseded`, and changes nothing, if the task does not exist or
  // the call is repeated. But a repeated claim succeeds again and returns the inputs, and a
  // repeated report of progress is stored again.
  //
  // After an error of a call for many tasks, any part of that call may have happened.
  // REQUIRES: no call names a task twice.

  struct Claim {
    TaskId id;
    Attempt attempt;
    WorkerId worker;
  };
  // Returns the encrypted inputs of the tasks that were claimed.
  virtual base::Result<std::map<TaskId, base::Bytes>> claim_all(Term term,
                                                                const std::vector<Claim>& claims,
                                                                base::Time now) = 0;
  struct Start {
    TaskId id;
    Attempt attempt;
    base::Time at{};
  };
  // Returns the tasks that were started.
  virtual base::Result<std::set<TaskId>> start_all(Term term, const std::vector<Start>& starts) = 0;
  struct Progress {
    TaskId id;
    Attempt attempt;
    double fraction;
  };
  virtual base::Status report_progress(Term term, const std::vector<Progress>& progress) = 0;
  struct Completion {
    TaskId id;
    Attempt attempt;
    task::JsonProof proof;
    // The start of the attempt, if it has not been stored. It is applied first.
    std::optional<base::Time> started_at = {};
    std::optional<task::Stages> stages = {};
  };
  // Returns the tasks that were completed. REQUIRES: the proofs have been verified.
  virtual base::Result<std::set<TaskId>> complete_all(Term term,
                                                      const std::vector<Completion>& completions,
                                                      base::Time now) = 0;
  // Ends an attempt without a result, and puts the task back into its queue.
  virtual base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                        const task::Release& release, base::Time now) = 0;
  virtual base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                                     const task::Failure& failure, base::Time now) = 0;
  // Fails up to `limit` tasks whose deadline has passed, and returns their ids.
  virtual base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit,
                                                         base::Time now) = 0;
  // Deletes up to `limit` tasks that ended before `before`, and returns their number.
  virtual base::Result<std::size_t> remove_finished(Term term, base::Time before,
                                                    std::size_t limit) = 0;
};

// The errors that both drivers return.
base::Error no_task(const TaskId& id);
base::Error no_inputs(const TaskId& id);
base::Error task_has_ended(const task::Task& task);
base::Error task_id_is_taken();
base::Error key_was_used();
base::Error queue_is_full(std::uint64_t pending);
base::Error quota_is_used_up();
// Returns the failure that fail_overdue() stores.
task::Failure deadline_failure();

// Cuts a list that was read with a limit of `limit` + 1 down to one page. Returns whether there is
// another page.
template <class Item>
bool end_page(std::vector<Item>& items, std::size_t limit) {
  if (items.size() <= limit) return false;
  items.erase(items.begin() + static_cast<std::ptrdiff_t>(limit), items.end());
  return true;
}

}  // namespace zkp::cluster::store
