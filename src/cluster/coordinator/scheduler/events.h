#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/time.h"
#include "cluster/task/queue.h"
#include "cluster/task/worker_reports.h"

namespace zkp::v1 {
class Instruction;
}

// The scheduler's inputs. A worker's events come after its WorkerJoined and before its WorkerLeft.
// Each effect that has an answer gets exactly one; effects.h says which event answers which effect.
namespace zkp::cluster::coordinator::scheduler {

using statement::CircuitId;
using task::Attempt;
using task::AttemptRef;
using task::TaskId;
using task::WorkerId;

// --- from the store -------------------------------------------------------------------------

using task::WorkerRecord;
using WorkerRecords = std::map<WorkerId, WorkerRecord>;

// A task that is assigned or running, with the key and memory that its proof needs. These keep
// their defaults if the circuit could not be read.
struct TaskInFlight {
  task::Task task;
  std::string key_digest;
  std::uint64_t key_memory_bytes = 0;  // A proof's predicted peak memory, or 0 if unknown.
  std::string proof_system = statement::kGroth16;
};

// The first event, with the state of the store and the workers' records when this leader took over.
struct TookOver {
  std::vector<TaskInFlight> in_flight;
  std::vector<CircuitId> wanted;  // The circuits that need a key for a pending task.
  WorkerRecords workers;
};

struct QueuesRead {
  std::optional<std::vector<task::QueuedTask>> heads;  // It is nullopt if the store did not answer.
};
struct InFlightListed {
  std::vector<task::Task> in_flight;
};
struct ListFailed {};

struct Claimed {
  AttemptRef ref;
  enum class Result {
    claimed,     // `instruction` is ready to be sent.
    superseded,  // The task is terminal, or has another attempt.
    unusable,    // The task can never be sent; `failure` says why.
  } result = Result::claimed;
  task::Failure failure;
  // The message with the task's encrypted inputs. The scheduler only passes it on to SendAssign.
  std::shared_ptr<v1::Instruction> instruction;
};
struct AttemptClosed {
  AttemptRef ref;
};
struct ProofVerified {
  WorkerId worker;
  AttemptRef ref;
  enum class Verdict {
    completed,   // The proof is valid, and has completed the task.
    superseded,  // The task was already terminal.
    rejected,    // The proof does not prove what was asked for; `reason` says why.
    ignored,     // The proof is not valid, but a restored store lacks the attempt or its key.
    unusable,    // No worker can complete this task; `reason` says why.
  } verdict = Verdict::completed;
  std::string reason;
};
struct Surveyed {
  bool ok = true;  // If false, the store did not answer, and the other fields mean nothing.
  std::optional<base::Time> next_due;        // The next deadline or not_before of any task.
  std::vector<CircuitId> wanted;             // The circuits that need a key for a pending task.
  std::optional<std::size_t> pending_count;  // It is set if Survey::count_pending was true.
  std::optional<base::Time> oldest_pending;  // The submission time of the oldest counted task.
};
struct OverdueFailed {
  std::vector<TaskId> tasks;
};
struct SetupChecked {
  CircuitId circuit;
  WorkerId worker;
  std::string problem;      // If empty, the circuit now has a key, new or from before.
  bool is_missing = false;  // A file is missing, which may be the store's fault.
};
struct CircuitFailed {
  CircuitId circuit;
};
struct FinishedRemoved {
  std::size_t count = 0;
};

// TaskSubmitted, TaskEnded and CircuitChanged come from the store. A poll makes up for a lost one.
struct TaskSubmitted {
  TaskId task = {};
};
struct TaskEnded {
  TaskId task;
};
struct CircuitChanged {};

// --- from workers ---------------------------------------------------------------------------

using task::WorkerJoined, task::WorkerDraining, task::Progress, task::Heartbeat,
    task::AttemptStarted, task::AttemptReturned, task::AttemptSucceeded, task::AttemptFailed,
    task::SetupSucceeded, task::SetupFailed;
struct WorkerLeft {  // The worker's connection is gone.
  WorkerId worker;
};

// --- from operators -------------------------------------------------------------------------

struct DrainRequested {  // The event is ignored for an unknown worker.
  WorkerId worker;
};

struct ReleaseRequested {  // The event ends the quarantine of a known worker.
  WorkerId worker;
};

// The time that next_tick() returned has come.
struct Tick {};

using Event = std::variant<TookOver, QueuesRead, Claimed, InFlightListed, ListFailed, AttemptClosed,
                           ProofVerified, Surveyed, OverdueFailed, SetupChecked, CircuitFailed,
                           FinishedRemoved, TaskSubmitted, TaskEnded, CircuitChanged, WorkerJoined,
                           WorkerLeft, WorkerDraining, Heartbeat, AttemptStarted, AttemptReturned,
                           AttemptSucceeded, AttemptFailed, SetupSucceeded, SetupFailed,
                           DrainRequested, ReleaseRequested, Tick>;

}  // namespace zkp::cluster::coordinator::scheduler
