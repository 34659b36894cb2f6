#pragma once

#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "network/store/activity.h"
#include "network/store/audit_log.h"
#include "network/store/inventory.h"
#include "network/store/page.h"
#include "network/store/usage.h"
#include "network/task/queue.h"
#include "network/task/transitions.h"
#include "statement/expected_signals.h"
#include "statement/input_signal.h"
#include "statement/proof_systems.h"
#include "statement/setup_kind.h"

// Store is the interface to the database of tasks and circuits. The drivers are memory, sqlite and
// postgres. All of them pass the same tests (conformance.h).
//
// Store is thread-safe. Calls block. The SQL drivers return from a write when it is on disk, and
// combine the writes of concurrent callers into one commit.
//
// network/task/transitions.h defines how tasks change. Calls for the leader have its term. If a
// newer term has taken over, they change nothing and return failed_precondition.
//
// After `unavailable`, a write may or may not have happened. The caller can repeat it: if it had
// happened, a transition returns `superseded`, and claim() returns the inputs again.
//
// The time of a call does not depend on the number of finished tasks, unless it says so.
namespace zkp::network::store {

using statement::CircuitId;
using statement::CircuitName;
using statement::ProjectId;
using statement::SetupKind;
using task::Allowance;
using task::Attempt;
using task::Outcome;
using task::TaskId;
using task::Term;
using task::WorkerId;

struct Submission {
  TaskId id;
  ProjectId project;
  statement::Statement statement;
  base::Trace trace;
  base::Bytes sealed_inputs;
  statement::ExpectedSignals expected;  // of the proof
  task::Options options;
  // If a task of the project has the same key, submit() returns that task if its digest is also the
  // same, and `conflict` if not. The store keeps the key as long as the task. Empty: no key.
  std::string idempotency_key, request_digest;
  // The quota: resource_exhausted if so many tasks of the project are pending. 0: no quota.
  // Processes that submit at the same time can exceed it by a few tasks.
  std::uint64_t max_pending_of_project = 0;
  base::Time now;
  bool is_of_visitor = false;
  bool has_upload = false;  // see task::Task; then it is not in a Batch
};
// Returns the task in its first state.
task::Task accepted_task(const Submission& submission);

struct Pending {
  std::uint64_t of_all = 0, of_project = 0;
};
// How many tasks may be pending. Each project may have a tenth of `max_of_all`, however many the others
// have. So one project cannot keep the others out.
struct PendingLimits {
  std::uint64_t max_of_all = 0;
  std::uint64_t max_of_project = 0;  // 0: no quota
};
// Returns an error if there is no room for another task.
base::Status check_room(const Pending& pending, const PendingLimits& limits);
// The errors of check_room(), both resource_exhausted.
base::Error queue_is_full(std::uint64_t pending);
base::Error quota_is_used_up();
// Other errors of submissions.
base::Error circuit_was_deleted(const CircuitId& id);  // conflict
base::Error key_was_used();                            // conflict: see Submission::idempotency_key

// REQUIRES: at least one submission. All have the same sender and quota, and no two have the same id
// or idempotency key.
struct Batch {
  std::vector<Submission> submissions;
  // No task is new if the large inputs of the batch do not fit: see check_input_bytes().
  std::uint64_t max_input_bytes = kNoLimit;

  // Returns the size of the inputs that are above kMaxSmallInputBytes.
  [[nodiscard]] std::uint64_t large_input_bytes() const;
};
// Inputs up to this size are limited only by the number of tasks.
inline constexpr std::size_t kMaxSmallInputBytes = 64 << 10;

// A task that was submitted with an idempotency key, and the digest of its request.
struct Earlier {
  task::Task task;
  std::string request_digest;
};
// What a gateway must know before it spends time on a submission.
struct Standing {
  Pending pending;
  std::map<std::string, Earlier> earlier;  // by idempotency key
};

struct Submitted {
  task::Task task;
  bool created;  // false: an earlier submission with the same idempotency key
};

struct TaskFilter {
  ProjectId project = statement::kDefaultProject;
  std::optional<task::Status> status;
  std::string circuit_type;      // CircuitName::name; empty: any
  std::optional<TaskId> before;  // only older tasks: the last id of the previous page
  std::size_t limit = 50;
};

struct Counts {
  std::size_t pending = 0, assigned = 0, running = 0, completed = 0, failed = 0, cancelled = 0;
};

// If a task fails after at least this many attempts, the cause is its circuit and not the workers.
inline constexpr int kAttemptsThatJudge = 3;
// Whether the end of this task shows that its circuit does not work. A witness from a client can be lost
// or wrong, a worker can be lost for many reasons, and a visitor must not be able to change a circuit.
bool blames_circuit(const task::Task& task);

// A circuit and its keys. A registered circuit is always ready. A built-in circuit is ready when a
// worker has made its key; until then it is `wanted`.
struct Circuit {
  CircuitId id;
  bool ready = false;
  bool proven = false;   // a proof with this key has been verified
  bool current = false;  // the name without a version refers to this version
  // Of files in the ArtifactStore.
  std::string circuit_digest;  // .r1cs; empty if the circuit was registered without it
  std::string key_digest;      // .zkey
  std::string program_digest;  // .wasm; only of a registered circuit
  std::string proof_system = statement::kGroth16;  // another one only if it is registered
  std::string verification_key_json;
  statement::InputSignals inputs;  // only of a registered circuit
  SetupKind setup_kind = SetupKind::insecure;
  std::uint64_t constraint_count = 0;
  std::uint64_t memory_bytes = 0;  // predicted peak memory of a worker that makes a proof
  // Built-in: why the last set-up failed. Registered and not proven yet: why the last task failed
  // that blames_circuit(). Otherwise empty.
  std::string failure;
  base::Time created_at{};
  // Only a registered circuit has this, and not if release 3 or earlier has registered it.
  std::uint64_t wire_count = 0;
};

// Returns the digests of the circuit's files.
std::set<std::string> files_of(const Circuit& circuit);

// Whether `next` can become the current version in place of `current` without an explicit request.
// A development key does not replace a better one, because its maker can forge proofs. An insecure
// key never becomes current, because anybody can forge proofs with it.
bool may_replace(const Circuit& current, const Circuit& next);

// The error of Store::deleted_circuit().
base::Error no_deleted_circuit(const std::string& id_or_digest);

// The deletion of versions of a registered circuit.
struct Deletion {
  CircuitName name;
  // The bytes of each version's files, which the store keeps for the usage. REQUIRES: not empty.
  std::map<std::uint64_t, std::uint64_t> versions;
  Author author = {};
  base::Time at{};

  // The rest is for drivers.
  struct Version {
    std::uint64_t number = 0;
    bool is_current = false;
    std::uint64_t unfinished_tasks = 0;
  };
  struct Facts {
    bool all_exist = false;
    bool leaves_no_current = false;  // the current version would go, and others would stay
    std::uint64_t unfinished_tasks = 0;
  };
  [[nodiscard]] Facts facts_of(const std::vector<Version>& all_of_name) const;
  // The errors of Store::delete_circuits().
  [[nodiscard]] base::Status check(const Facts& facts) const;
  [[nodiscard]] AuditEntry audit_entry() const;
};

// Sent after a commit that may have changed something. Notifications can be merged, and those from
// a database can be late or lost, so a listener reads the store to learn the state.
struct Notification {
  enum class Kind { submitted, task_changed, circuit_changed } kind;
  TaskId id;            // of the task
  task::Status status;  // task_changed: the new state
};

class UploadStore;

class Store {
 public:
  virtual ~Store() = default;

  // --- for all services -----------------------------------------------------------------------

  // Adds a task. In the same commit, marks its circuit as wanted if it has no key.
  // Fails if check_room() does. conflict if the id exists, if the circuit was deleted, or because of
  // the idempotency key (see Submission). not_found if its upload does not exist.
  virtual base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) = 0;
  // The same for each submission in turn, with one commit. Returns their results, in the same order.
  // It delays no other project. So it and other calls can exceed the limits by what they add meanwhile.
  virtual base::Result<std::vector<base::Result<Submitted>>> submit_all(
      const Batch& batch, std::size_t max_pending) = 0;
  virtual base::Result<Standing> standing(const ProjectId& project,
                                          const std::vector<std::string>& idempotency_keys) = 0;
  virtual base::Result<task::Task> find(const TaskId& id) = 0;  // not_found
  // A filter with both a status and a circuit reads the tasks that match one of them, until the page is full.
  virtual base::Result<std::vector<task::Task>> list(const TaskFilter& filter) = 0;
  virtual base::Result<Counts> counts() = 0;
  // The time of submission of the oldest pending task, if there is one.
  virtual base::Result<std::optional<base::Time>> oldest_pending() = 0;
  // What happened to the project's tasks in this interval. Reads each of them, so the interval should
  // be short.
  virtual base::Result<Activity> activity(const ProjectId& project, const Interval& interval) = 0;
  // Smallest memory first. Reads each unfinished task.
  virtual base::Result<std::vector<Backlog>> backlog() = 0;
  // Rows exist where a task has ended.
  virtual base::Result<UsagePage> usage(const UsageFilter& filter) = 0;
  // Of the project or, without one, of all. By the last day of use, latest first, and then by project
  // and name.
  virtual base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project = {}) = 0;
  // The first `limit` tasks of each queue that is_claimable(), all in the order of place_of().
  // With `abilities`, a driver saves time: it may leave out the queues that no worker can run, and of a
  // project with very many queues, all but the first tasks that one can (QueuedTask::is_partial).
  virtual base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, base::Time now, const std::optional<task::Abilities>& abilities = {}) = 0;
  // Cancels a task and deletes its inputs. conflict if the task has already ended, not_found if it
  // does not exist.
  virtual base::Result<task::Task> cancel(const TaskId& id, base::Time now) = 0;

  virtual base::Result<Circuit> find_circuit(const CircuitId& id) = 0;  // not_found
  // A built-in circuit, or a circuit of the project. If several have the key, one that has not failed.
  virtual base::Result<Circuit> find_circuit_by_key(const ProjectId& project,
                                                    const std::string& key_digest) = 0;
  // The latest versions of a registered circuit, or the latest circuits of a family; oldest first. The
  // circuits in lists have no verification_key_json and no inputs, because these can be large.
  virtual base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                         std::size_t limit) = 0;
  // The current version of a registered circuit. not_found if there is none.
  //
  // The first version without an insecure key becomes current. If it fails (see Circuit::failure),
  // the first version that has not failed and that may_replace() it becomes current, possibly
  // later, when such a version is registered. The audit log records that. Apart from that, only
  // set_current() changes it.
  virtual base::Result<Circuit> current_circuit(const CircuitName& name) = 0;
  struct VersionChange {
    std::uint64_t from = 0, to = 0;
    Author author = {};
    base::Time at{};
  };
  // Changes the current version from `from` to `to`. Also `applied` if it is already `to`, because
  // the response to an earlier call can be lost. `superseded` if it is another version, or if `to`
  // was deleted. REQUIRES: version `to` is proven, and its key is not insecure.
  virtual base::Result<Outcome> set_current(const CircuitName& name,
                                            const VersionChange& change) = 0;
  // Lists one version of each registered circuit in the project of `after`: the current version, or
  // the latest one if none is current. The list is in the order of the names and begins after
  // `after`. See circuits_of() for what the circuits lack.
  virtual base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                                 std::size_t limit) = 0;
  // Returns those of the names of which the project has a version.
  virtual base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) = 0;
  // Adds the circuit as the next version of this name, and returns it with its id. If a version
  // with the same three files exists, returns that one, clears its failure and sets its wire count.
  // Otherwise it fails if VersionTerms::check() does. A driver that several processes share returns
  // not_found if a file of `terms` is not in the ArtifactStore, which keeps the files from then on.
  virtual base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                                 const Author& author,
                                                 const VersionTerms& terms = {}) = 0;
  virtual base::Result<Inventory> inventory(const ProjectId& project,
                                            const std::set<std::string>& digests) = 0;
  // Counts the future key of a built-in circuit for the project, unless the circuit exists or was
  // counted before. Fails if BuiltInCharge::check() does.
  virtual base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                                       const BuiltInCharge& charge) = 0;

  // Deletes all of the versions or none. Their numbers are never used again, and only
  // deleted_circuit() and holdings() still find them. Their files and finished tasks remain, and
  // their open uploads end.
  // not_found if one does not exist. conflict if unfinished tasks need one, or if one is current and
  // the name has versions that would remain.
  virtual base::Status delete_circuits(const Deletion& deletion) = 0;
  // A deleted version of the project, by CircuitId::to_string() or by the digest of its key. It has only
  // its id, that digest, the verification key and the kind of setup. not_found.
  virtual base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                                const std::string& id_or_digest) = 0;
  // The registered circuits of the project or, without one, of all projects, except those that were
  // deleted before `since`. In the order of their ids.
  virtual base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                                      base::Time since) = 0;

  // The files in the ArtifactStore that any circuit refers to.
  virtual base::Result<std::set<std::string>> files_of_circuits() = 0;

  // Replaces what is known about the inputs of a registered circuit, unless has_final_names().
  // not_found if the circuit does not exist.
  virtual base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) = 0;

  // Adds a key for the HTTP API. conflict if another key has its id.
  virtual base::Status add_api_key(const ApiKey& key, const Author& author) = 0;
  // The keys of the project or, without a project, all keys. Also revoked ones, oldest first.
  virtual base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) = 0;
  // Sets revoked_at, unless the key was revoked before. not_found if there is no such key.
  virtual base::Status revoke_api_key(const std::string& id, const Author& author,
                                      base::Time now) = 0;
  // Of the projects for which one was set.
  virtual base::Result<std::map<ProjectId, Allowance>> allowances() = 0;
  // REQUIRES: the weight is not 0.
  virtual base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                                     const Author& author, base::Time now) = 0;
  // Newest first.
  virtual base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) = 0;

  virtual UploadStore& uploads() = 0;

  // Checks that the database is reachable, takes writes and has the expected schema.
  virtual base::Status check() = 0;
  // When this call first found that the database comes from a dump. Nothing if it does not, or if the
  // driver cannot tell.
  virtual base::Result<std::optional<base::Time>> restored_at() {
    return std::optional<base::Time>();
  }
  // The time of the database's clock. All coordinators schedule by it, because their own clocks can
  // differ.
  virtual base::Result<base::Time> now() = 0;

  // Calls `listener` after commits, on a thread of the driver. The listener must be fast and must
  // not call the store. The subscription ends when the returned object is destroyed; the destructor
  // waits for a running call.
  using Listener = std::function<void(const Notification&)>;
  class Subscription {
   public:
    virtual ~Subscription() = default;
  };
  [[nodiscard]] virtual std::unique_ptr<Subscription> subscribe(Listener listener) = 0;

  // --- for the leader of `term` ---------------------------------------------------------------

  // After this call, the store rejects the calls of older terms. failed_precondition if a newer
  // term has taken over.
  virtual base::Status take_leadership(Term term) = 0;
  // The latest term that took leadership. 0 if there was none.
  virtual base::Result<Term> last_term() = 0;

  // Begins the task's next attempt on a worker, and returns the encrypted inputs. The same call can be
  // repeated until the attempt starts. nullopt if task::claim() is superseded.
  virtual base::Result<std::optional<base::Bytes>> claim(Term term, const TaskId& id,
                                                         Attempt attempt, const WorkerId& worker,
                                                         base::Time now) = 0;
  virtual base::Result<Outcome> start(Term term, const TaskId& id, Attempt attempt,
                                      base::Time now) = 0;
  struct Progress {
    TaskId id;
    Attempt attempt;
    double fraction;
  };
  virtual base::Status report_progress(Term term, const std::vector<Progress>& progress) = 0;
  // Completes a task and deletes its inputs. The proof can be from any attempt.
  // REQUIRES: the proof is verified.
  virtual base::Result<Outcome> complete(Term term, const TaskId& id, Attempt attempt,
                                         const task::Proof& proof, base::Time now) = 0;
  // Ends the latest attempt without a result. The task is pending again.
  using Release = task::Release;
  virtual base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                        const Release& release, base::Time now) = 0;
  // Fails a task and deletes its inputs. `superseded` if `attempt` is not the latest one.
  virtual base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                                     const task::Failure& failure, base::Time now) = 0;
  // Fails up to `limit` tasks whose deadline has passed, and returns their ids.
  virtual base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit,
                                                         base::Time now) = 0;
  // The encrypted inputs of a task. not_found if the task has ended.
  virtual base::Result<base::Bytes> sealed_inputs(const TaskId& id) = 0;
  // What the task's proof is compared with. not_found if the task has ended.
  virtual base::Result<statement::ExpectedSignals> expected_signals(const TaskId& id) = 0;
  // All tasks that are assigned or running. A new leader takes them over.
  virtual base::Result<std::vector<task::Task>> in_flight() = 0;
  // The time of the leader's next timer, if any: the earliest deadline of an unfinished task, or
  // the earliest not_before of a pending task that is later than `now`.
  virtual base::Result<std::optional<base::Time>> next_due(base::Time now) = 0;

  // The built-in circuits without a key that a pending task waits for.
  virtual base::Result<std::vector<Circuit>> wanted_circuits() = 0;
  // Stores the key of a built-in circuit, unless the circuit already has one. Returns the stored
  // circuit.
  virtual base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) = 0;
  // Records that nobody could make the key, fails the tasks that wait for it, and returns their
  // ids. The next submission makes the circuit wanted again.
  virtual base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                         const task::Failure& failure,
                                                         base::Time now) = 0;

  // Deletes up to `limit` tasks that ended before `before`, and their attempts. Returns their
  // number.
  virtual base::Result<std::size_t> remove_finished(Term term, base::Time before,
                                                    std::size_t limit) = 0;

  // The attempts of a task, oldest first. Empty if the task does not exist.
  using AttemptRecord = task::AttemptRecord;
  virtual base::Result<std::vector<AttemptRecord>> attempts_of(const TaskId& id) = 0;

  // --- the same for many tasks (store_batches.cpp) ----------------------------------------------
  //
  // By default, these make one call for each task. A driver overrides them if it can do better. After an
  // error, any part may have happened. REQUIRES: no task is named twice.

  struct Claiming {
    TaskId id;
    Attempt attempt;
    WorkerId worker;
  };
  // Returns the inputs of those that were claimed.
  virtual base::Result<std::map<TaskId, base::Bytes>> claim_all(Term term,
                                                                const std::vector<Claiming>& claims,
                                                                base::Time now);
  struct Starting {
    TaskId id;
    Attempt attempt;
  };
  // Both return the tasks for which it was `applied`.
  virtual base::Result<std::set<TaskId>> start_all(Term term, const std::vector<Starting>& starts,
                                                   base::Time now);
  struct Completing {
    TaskId id;
    Attempt attempt;
    task::Proof proof;
  };
  virtual base::Result<std::set<TaskId>> complete_all(Term term,
                                                      const std::vector<Completing>& completions,
                                                      base::Time now);
  struct Unfinished {
    task::Task task;
    statement::ExpectedSignals expected;
  };
  // Leaves out the tasks that have ended or do not exist.
  virtual base::Result<std::map<TaskId, Unfinished>> find_unfinished(
      const std::vector<TaskId>& ids);
};

}  // namespace zkp::network::store
