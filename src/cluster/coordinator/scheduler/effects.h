#pragma once

#include <string>
#include <variant>
#include <vector>

#include "cluster/coordinator/scheduler/events.h"
#include "cluster/coordinator/scheduler/vitals.h"

// The scheduler's outputs. Effects on the store may be carried out at any time and in any order.
// Those that have an answer (events.h) are retried until the store answers, so nothing is lost
// while the database is unreachable. At most one each of ReadQueues, ListInFlight, Survey,
// FailOverdue and RemoveFinished is outstanding. Messages to one worker keep their order.
namespace zkp::cluster::coordinator::scheduler {

// --- on the store ---------------------------------------------------------------------------

struct ReadQueues {  // Reads the first `limit` tasks of each queue. QueuesRead answers.
  std::size_t limit = 0;
  task::Abilities abilities = {};  // The store may skip queues that these workers cannot run.
  std::optional<task::SomeProjects> only = {};  // Without it, all projects are read.
};
struct ListInFlight {};  // Lists the tasks in flight. InFlightListed or ListFailed answers.
struct Claim {           // Begins an attempt by giving the task to a worker. Claimed answers.
  AttemptRef ref;
  WorkerId worker;
  statement::ProjectId project;
  statement::Statement statement;
  base::Time due_since{};  // The time since which the task has waited, for metrics.
  std::uint64_t input_bytes = 0;
  bool is_trial = false;  // The task has the label task::kTrialLabel.
};
struct RecordStart {  // Marks the attempt as running. There is no answer.
  AttemptRef ref;
};
struct ReportProgress {  // This effect has no answer, and may be skipped.
  std::vector<Progress> progress;
};
struct Verify {  // Completes the task if the proof is valid. ProofVerified then answers.
  WorkerId worker;
  AttemptRef ref;
  task::JsonProof proof;
  std::optional<task::Stages> stages = {};
};
struct Requeue {  // Makes the task pending again. AttemptClosed answers.
  AttemptRef ref;
  base::Time not_before{};
  std::optional<task::Failure> failure;  // The attempt's failure, if it had one.
  std::uint64_t memory_floor_bytes = 0;  // The task's next worker must have more memory than this.
  bool is_loss = false;                  // The worker was lost while it ran the attempt.
};
struct Fail {  // Fails the task for good. AttemptClosed answers.
  AttemptRef ref;
  task::Failure failure;
};
struct Survey {  // Finds the next timer and the circuits that need a key. Surveyed answers.
  base::Time due_after{};  // Only a later not_before needs a timer. Other tasks have been read.
  bool count_pending = false;
};
struct FailOverdue {  // Fails tasks that are past their deadline. OverdueFailed answers.
  std::size_t limit = 0;
};
struct PublishSetup {  // Checks the files and makes them the circuit's. SetupChecked answers.
  CircuitId circuit;
  WorkerId worker;
  std::string r1cs_digest, zkey_digest;
  std::string secrets = {};
};
struct FailCircuit {  // Gives up making a key for the circuit. CircuitFailed answers.
  CircuitId circuit;
  task::Failure failure;
};
struct RemoveFinished {  // Deletes old finished tasks. FinishedRemoved answers.
  base::Duration retention{};
  std::size_t limit = 0;
};

// --- to a worker ----------------------------------------------------------------------------

struct Welcome {
  WorkerId worker;
};
struct SendAssign {
  WorkerId worker;
  AttemptRef ref;
  std::shared_ptr<v1::Instruction> instruction;  // The message from Claimed::instruction.
};
struct SendCancel {
  WorkerId worker;
  AttemptRef ref;
};
struct SendRecall {  // AttemptReturned answers it, unless the attempt has started.
  WorkerId worker;
  AttemptRef ref;
};
struct SendAck {  // Tells the worker that its result was handled, so that it may delete it.
  WorkerId worker;
  AttemptRef ref;
};
struct SendSetup {
  WorkerId worker;
  CircuitId circuit;
};
struct SendCancelSetup {
  WorkerId worker;
  CircuitId circuit;
};
struct SendDrain {
  WorkerId worker;
};
struct Disconnect {  // Closes the worker's connection. No WorkerLeft follows.
  WorkerId worker;
  std::string reason;
};

// --- for the log ----------------------------------------------------------------------------

struct Quarantined {  // The worker gets no more tasks.
  WorkerId worker;
  std::string reason;
  std::optional<base::Duration> duration;  // If empty, only an operator can end the quarantine.
};

struct ConditionChanged {
  WorkerId worker;
  Condition condition = Condition::healthy;
};

using Effect =
    std::variant<ReadQueues, ListInFlight, Claim, RecordStart, ReportProgress, Verify, Requeue,
                 Fail, Survey, FailOverdue, PublishSetup, FailCircuit, RemoveFinished, Welcome,
                 SendAssign, SendCancel, SendRecall, SendAck, SendSetup, SendCancelSetup, SendDrain,
                 Disconnect, Quarantined, ConditionChanged>;
using Effects = std::vector<Effect>;

// Returns one line for traces, without inputs or proofs. Equal effects give equal lines.
std::string describe(const Effect& effect);

// Returns the log fields of the effect's attempt, or no fields if it is not about an attempt.
base::LogFields log_fields(const Effect& effect);

}  // namespace zkp::cluster::coordinator::scheduler
