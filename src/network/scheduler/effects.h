#pragma once

#include <string>
#include <variant>
#include <vector>

#include "network/scheduler/events.h"

// The scheduler's outputs. Effects on the store may be carried out at any time and in any order.
// Those with an answer are repeated until the store answers, so nothing is lost while the database
// is unreachable. Messages to one worker keep their order.
namespace zkp::network::scheduler {

// --- on the store ---------------------------------------------------------------------------

struct ReadQueues {  // -> QueuesRead; never two at a time
  std::size_t limit = 0;
  task::Abilities abilities = {};
};
struct ListInFlight {};  // -> InFlightListed or ListFailed; never two at a time
struct Claim {           // -> Claimed. Begins the attempt
  AttemptRef ref;
  WorkerId worker;
  statement::ProjectId project;
  statement::Statement statement;
  base::Time due_since{};
  std::uint64_t input_bytes = 0;
};
struct RecordStart {  // no answer
  AttemptRef ref;
};
struct ReportProgress {  // no answer; may be left out
  std::vector<Progress> progress;
};
struct Verify {  // -> ProofVerified. A valid proof completes the task before the answer
  WorkerId worker;
  AttemptRef ref;
  task::Proof proof;
};
struct Release {  // -> AttemptEnded
  AttemptRef ref;
  base::Time not_before{};
  std::optional<task::Failure> failure;  // see task::Release
  std::uint64_t memory_floor_bytes = 0;
  bool is_loss = false;
};
struct Fail {  // -> AttemptEnded
  AttemptRef ref;
  task::Failure failure;
};
struct Survey {            // -> Surveyed; never two at a time
  base::Time due_after{};  // tasks that were due earlier were read already
  bool count_pending = false;
};
struct FailOverdue {  // -> OverdueFailed; never two at a time
  std::size_t limit = 0;
};
struct PublishSetup {  // -> SetupChecked: looks at the files, and makes them the circuit's
  CircuitId circuit;
  WorkerId worker;
  std::string r1cs_digest, zkey_digest;
};
struct FailCircuit {  // -> CircuitFailed
  CircuitId circuit;
  task::Failure failure;
};
struct RemoveFinished {  // -> FinishedRemoved; never two at a time
  base::Time before{};
  std::size_t limit = 0;
};

// --- to a worker ----------------------------------------------------------------------------

struct Welcome {
  WorkerId worker;
};
struct SendAssign {
  WorkerId worker;
  AttemptRef ref;
  std::shared_ptr<v1::Instruction> instruction;  // of Claimed
};
struct SendCancel {
  WorkerId worker;
  AttemptRef ref;
};
struct SendAck {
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
struct Disconnect {  // no WorkerLeft follows
  WorkerId worker;
  std::string reason;
};

// --- for the log ----------------------------------------------------------------------------

struct Quarantined {  // gets no tasks
  WorkerId worker;
  std::string reason;
  std::optional<base::Duration> duration;  // nothing: until an operator releases it
};

using Effect = std::variant<ReadQueues, ListInFlight, Claim, RecordStart, ReportProgress, Verify,
                            Release, Fail, Survey, FailOverdue, PublishSetup, FailCircuit,
                            RemoveFinished, Welcome, SendAssign, SendCancel, SendAck, SendSetup,
                            SendCancelSetup, SendDrain, Disconnect, Quarantined>;
using Effects = std::vector<Effect>;

// One line of text for traces. Equal effects give equal lines. Contains no inputs and no proof.
std::string describe(const Effect& effect);

// The attempt that the effect is about, if it is about one; otherwise nothing.
base::LogFields log_fields(const Effect& effect);

}  // namespace zkp::network::scheduler
