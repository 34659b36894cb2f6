#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/result.h"
#include "network/scheduler/events.h"

// What a worker does, as a state machine: events and time in, effects out. No I/O, no clock, no
// thread. A shell around it carries out the effects: services/worker in production, a simulation in
// tests.
//
// An attempt goes through these phases:
//
//   queued -> running -> storing -> unacknowledged -> forgotten, when the leader acknowledges it
//     |          |          ^
//     |          v          |  the proof was finished all the same
//     |       stopping -----+
//     v          v
//     forgotten, when it is cancelled
//
// A result is sent only after the disk has it (or has refused it), and again after each Welcomed,
// until the leader acknowledges it. A new process starts with the results that are on disk.
namespace zkp::network::worker {

using scheduler::AttemptRef;
using task::CircuitId;
using task::WorkerId;

// A moment of a monotonic clock.
using Time = std::chrono::steady_clock::time_point;

using AttemptResult = std::variant<task::Proof, task::Failure>;

// The files of a circuit's new key, which the leader has already.
struct KeyDigests {
  std::string r1cs, zkey;
};

// --- events ---------------------------------------------------------------------------------

// From the leader: what the scheduler's SendAssign, SendCancel, SendAck and so on become here. Any
// of them may come at any time, repeated or for something unknown.
struct Welcomed {
  task::Term term;
  base::Duration heartbeat{};
};
struct Disconnected {};  // attempts and set-ups go on
struct Assigned {
  AttemptRef ref;
};
struct Cancelled {
  AttemptRef ref;
};
struct Acknowledged {  // the leader has recorded the result
  AttemptRef ref;
};
struct SetupRequested {  // make the key of a built-in circuit
  CircuitId circuit;
};
struct SetupCancelled {
  CircuitId circuit;
};
struct DrainRequested {};  // also from this machine's operator

// From the shell.
struct AttemptEnded {  // answers StartAttempt
  AttemptRef ref;
  AttemptResult result;
};
struct ResultStored {  // answers StoreResult: the result is on disk, or the disk has refused it
  AttemptRef ref;
};
struct SetupEnded {  // answers StartSetup
  CircuitId circuit;
  base::Result<KeyDigests> key;
};
using scheduler::Progress;  // of an attempt that runs
struct Tick {};             // next_tick() has come

using Event = std::variant<Welcomed, Disconnected, Assigned, Cancelled, Acknowledged,
                           SetupRequested, SetupCancelled, DrainRequested, AttemptEnded,
                           ResultStored, SetupEnded, Progress, Tick>;

// --- effects --------------------------------------------------------------------------------

// What the leader is told. These are events of the scheduler.
using Message =
    std::variant<scheduler::Heartbeat, scheduler::WorkerDraining, scheduler::AttemptStarted,
                 scheduler::AttemptSucceeded, scheduler::AttemptFailed, scheduler::SetupSucceeded,
                 scheduler::SetupFailed>;

struct Send {  // in order, behind the stream's Hello; dropped if there is no stream
  Message message;
};
struct StartAttempt {  // -> AttemptEnded. A slot is free for it
  AttemptRef ref;
};
struct StopAttempt {  // AttemptEnded still follows, as soon as possible
  AttemptRef ref;
};
struct ForgetAttempt {  // it is not started: the shell may erase the inputs that came with Assigned
  AttemptRef ref;
};
struct StoreResult {  // -> ResultStored. The disk carries out its effects in order
  AttemptRef ref;
  AttemptResult result;
};
struct RemoveResult {  // from the disk
  AttemptRef ref;
};
struct StartSetup {  // -> SetupEnded. One at a time, beside the slots
  CircuitId circuit;
};
struct StopSetup {  // SetupEnded still follows, as soon as possible
  CircuitId circuit;
};

using Effect = std::variant<Send, StartAttempt, StopAttempt, ForgetAttempt, StoreResult,
                            RemoveResult, StartSetup, StopSetup>;
using Effects = std::vector<Effect>;

// --- the machine ----------------------------------------------------------------------------

struct Options {
  WorkerId id;
  std::string version, kernels;
  std::size_t slots = 1;  // attempts at a time
  std::uint64_t memory_bytes = 0;
  statement::ProofSystems proof_systems = {statement::kGroth16};
};

struct Summary {
  bool welcomed = false;  // by the leader that this worker is connected to
  task::Term term;        // of the last leader that welcomed it
  bool draining = false;
  std::size_t slots_used = 0;
  std::size_t unacknowledged = 0;                        // results, also those not on disk yet
  std::size_t succeeded = 0, failed = 0, cancelled = 0;  // attempts of this process
};

// The same options, results and events give the same effects. Not for several threads at once.
class StateMachine {
 public:
  // `results`: what earlier processes left on disk. REQUIRES: options.slots > 0.
  StateMachine(Options options, std::map<AttemptRef, AttemptResult> results);

  // `now` never decreases. Checks the invariants, too.
  Effects on(Event event, Time now);

  // When on(Tick) is to be called. An event may bring it forward.
  [[nodiscard]] Time next_tick() const;

  // The first message of a new stream. What happens later is sent on that stream, or stands in the
  // next Hello. `loaded_keys`: digests of the keys in memory.
  [[nodiscard]] scheduler::WorkerJoined hello(std::vector<std::string> loaded_keys) const;

  // No attempt is left, and every result is acknowledged.
  [[nodiscard]] bool is_idle() const { return attempts_.empty(); }
  [[nodiscard]] Summary summary() const;

  // Asserts what must hold after each event. Takes time for each attempt that the worker has.
  void check_invariants() const;

 private:
  enum class Phase { queued, running, stopping, storing, unacknowledged };
  struct Attempt {
    Phase phase = Phase::queued;
    double fraction = 0;                  // of the proof
    std::optional<AttemptResult> result;  // when storing or unacknowledged
  };
  struct Setup {
    CircuitId circuit;
    bool stopping = false;
  };

  void handle(Welcomed& event);
  void handle(Disconnected& event);
  void handle(Assigned& event);
  void handle(Cancelled& event);
  void handle(Acknowledged& event);
  void handle(SetupRequested& event);
  void handle(SetupCancelled& event);
  void handle(DrainRequested& event);
  void handle(AttemptEnded& event);
  void handle(ResultStored& event);
  void handle(SetupEnded& event);
  void handle(Progress& event);
  void handle(Tick& event);

  Attempt* find(const AttemptRef& ref);
  [[nodiscard]] std::size_t count(Phase phase) const;
  [[nodiscard]] std::size_t slots_used() const;
  void fill_slots();
  void send(Message message) { effects_.emplace_back(Send{std::move(message)}); }
  void send_result(const AttemptRef& ref, const AttemptResult& result);

  Options options_;
  Effects effects_;
  Time now_{};

  bool welcomed_ = false;
  task::Term term_;
  base::Duration heartbeat_{};
  Time heartbeat_at_{};
  bool draining_ = false;

  std::map<AttemptRef, Attempt> attempts_;
  std::deque<AttemptRef> queue_;  // the queued ones, the oldest first
  std::deque<Setup> setups_;      // the first one runs
  std::size_t succeeded_ = 0, failed_ = 0, cancelled_ = 0;
};

}  // namespace zkp::network::worker
