#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/time.h"
#include "network/scheduler/attempt_ref.h"
#include "network/task/queue.h"

namespace zkp::v1 {
class Instruction;
}

// The scheduler's inputs. Events of a worker come after its WorkerJoined and before its WorkerLeft.
// Each effect that has an answer (effects.h) gets exactly one.
namespace zkp::network::scheduler {

using statement::CircuitId;
using task::Attempt;
using task::TaskId;
using task::WorkerId;

// --- from the store -------------------------------------------------------------------------

// What the coordinators agree on about a worker. It survives changes of the leader.
struct WorkerRecord {
  bool draining = false;     // an operator drained it, and it has not left yet
  bool quarantined = false;  // it sent a wrong proof or key
  std::string reason;        // of the quarantine
  friend bool operator==(const WorkerRecord&, const WorkerRecord&) = default;
};
using WorkerRecords = std::map<WorkerId, WorkerRecord>;

// A task that is assigned or running, and what its proof needs. That is unknown if the circuit
// could not be read.
struct TaskInFlight {
  task::Task task;
  std::string key_digest;
  std::uint64_t key_memory_bytes = 0;  // predicted peak of a proof; 0: not known
  std::string proof_system = statement::kGroth16;
};

// The first event: the state of the store and of the agreement when this leader took over.
struct TookOver {
  std::vector<TaskInFlight> in_flight;
  std::vector<CircuitId> wanted;
  WorkerRecords workers;
};

struct QueuesRead {                                    // answers ReadQueues
  std::optional<std::vector<task::QueuedTask>> heads;  // nothing: the store did not answer
};
struct InFlightListed {  // answers ListInFlight
  std::vector<task::Task> in_flight;
};
struct ListFailed {};  // answers ListInFlight

struct Claimed {  // answers Claim
  AttemptRef ref;
  enum class Result {
    claimed,     // `instruction` is ready to be sent
    superseded,  // the task is terminal, or another attempt stands
    unusable,    // this task can never be sent: `failure`
  } result = Result::claimed;
  task::Failure failure;
  // Contains the task's encrypted inputs. The scheduler only passes it on to SendAssign.
  std::shared_ptr<v1::Instruction> instruction;
};
struct AttemptEnded {  // answers Release and Fail, applied or superseded
  AttemptRef ref;
};
struct ProofVerified {  // answers Verify
  WorkerId worker;
  AttemptRef ref;
  enum class Verdict {
    completed,   // valid, and the task is completed with it
    superseded,  // the task was terminal already
    rejected,    // not a proof of what was asked for: `reason`
    ignored,     // no valid proof, but a restored store lacks the attempt or its key
    unusable,    // no worker can complete this task: `reason`
  } verdict = Verdict::completed;
  std::string reason;
};
struct Surveyed {  // answers Survey
  bool ok = true;  // false: the store did not answer, and the rest means nothing
  std::optional<base::Time> next_due;
  std::vector<CircuitId> wanted;
  std::optional<std::size_t> pending_count;  // if it was asked for
  std::optional<base::Time> oldest_pending;  // if it was asked for, and there is one
};
struct OverdueFailed {  // answers FailOverdue
  std::vector<TaskId> tasks;
};
struct SetupChecked {  // answers PublishSetup
  CircuitId circuit;
  WorkerId worker;
  std::string problem;      // empty: the circuit has a key now, this one or an earlier one
  bool is_missing = false;  // a file: the store may have lost it, so the worker is not to blame
};
struct CircuitFailed {  // answers FailCircuit
  CircuitId circuit;
};
struct FinishedRemoved {  // answers RemoveFinished
  std::size_t count = 0;
};

// Notifications of the store. If one is lost, the next poll finds the change.
struct TaskSubmitted {};
struct TaskEnded {  // the task is in a terminal state
  TaskId task;
};
struct CircuitChanged {};

// --- from workers ---------------------------------------------------------------------------

struct WorkerJoined {
  WorkerId worker;
  std::string version, kernels;
  std::size_t slots = 0;
  std::uint64_t memory_bytes = 0;
  statement::ProofSystems proof_systems = {statement::kGroth16};
  std::vector<std::string> loaded_keys;
  std::vector<AttemptRef> running, finished;
  std::vector<CircuitId> setups_running;
  bool draining = false;
};
struct WorkerLeft {  // its connection is gone
  WorkerId worker;
};
struct WorkerDraining {
  WorkerId worker;
};
struct Progress {
  AttemptRef ref;
  double fraction = 0;
};
struct Heartbeat {
  WorkerId worker;
  std::vector<Progress> progress;  // of every attempt that it has
  std::vector<CircuitId> setups;
};
struct AttemptStarted {
  WorkerId worker;
  AttemptRef ref;
};
struct AttemptSucceeded {
  WorkerId worker;
  AttemptRef ref;
  task::Proof proof;
};
struct AttemptFailed {
  WorkerId worker;
  AttemptRef ref;
  task::Failure failure;
};
struct SetupSucceeded {
  WorkerId worker;
  CircuitId circuit;
  std::string r1cs_digest, zkey_digest;
};
struct SetupFailed {
  WorkerId worker;
  CircuitId circuit;
  std::string message;
};

// --- from operators -------------------------------------------------------------------------

struct DrainRequested {  // of a worker that is known
  WorkerId worker;
};

struct ReleaseRequested {  // of a worker that is known: from its quarantine
  WorkerId worker;
};

// Time has passed: next_tick() has come.
struct Tick {};

using Event = std::variant<TookOver, QueuesRead, Claimed, InFlightListed, ListFailed, AttemptEnded,
                           ProofVerified, Surveyed, OverdueFailed, SetupChecked, CircuitFailed,
                           FinishedRemoved, TaskSubmitted, TaskEnded, CircuitChanged, WorkerJoined,
                           WorkerLeft, WorkerDraining, Heartbeat, AttemptStarted, AttemptSucceeded,
                           AttemptFailed, SetupSucceeded, SetupFailed, DrainRequested,
                           ReleaseRequested, Tick>;

}  // namespace zkp::network::scheduler
