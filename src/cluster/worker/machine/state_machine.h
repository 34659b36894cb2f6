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
#include "cluster/task/worker_reports.h"

// What a worker does, as a state machine: events and time go in, and effects come out. It has no
// I/O, clock or thread. The code around it, called the shell, carries out the effects:
// cluster/worker in production, and a simulation in tests.
//
// An attempt goes through these phases:
//
//   queued -> running -> unacknowledged -> removed, when the leader acknowledges it
//     |          |          ^
//     |          v          |  the proof was finished anyway
//     |       stopping -----+
//     v          v
//     removed, when it is cancelled (or recalled while it is queued)
//
// A result is sent at once, and again after each Welcomed, until the leader acknowledges it. It is
// written to disk only if there is no leader or the acknowledgement is late, and nothing waits for
// that write. A new process loads the results from disk.
//
// A heartbeat says how long each attempt has made no progress, and how slow the disk is. What
// follows from that is the leader's decision, because only the leader knows the other workers.
namespace zkp::cluster::worker::machine {

using task::AttemptRef;
using task::CircuitId;
using task::WorkerId;

using Time = std::chrono::steady_clock::time_point;

struct Success {
  task::JsonProof proof;
  std::optional<task::Stages> stages = {};  // Old result files have none.
  friend bool operator==(const Success&, const Success&) = default;
};
using AttemptResult = std::variant<Success, task::Failure>;

// The digests of a circuit's new key files, which have already been uploaded to the leader.
struct KeyDigests {
  std::string r1cs, zkey;
  std::string secrets = {};  // The leader checks the key with the secrets of its setup.
};

// --- events ---------------------------------------------------------------------------------

// These events come from the leader, and match the scheduler's SendAssign, SendCancel and so on.
// Any of them may come at any time, be repeated, or refer to something unknown.
struct Welcomed {
  task::Term term;
  base::Duration heartbeat{};
};
struct Disconnected {};  // The connection to the leader has ended. Attempts and setups go on.
struct Assigned {
  AttemptRef ref;
};
struct Cancelled {
  AttemptRef ref;
};
struct Recalled {  // The leader wants the attempt back, unless it has started.
  AttemptRef ref;
};
struct Acknowledged {  // The leader has recorded the result.
  AttemptRef ref;
};
struct SetupRequested {  // The worker is to make the key of a built-in circuit.
  CircuitId circuit;
};
struct SetupCancelled {
  CircuitId circuit;
};
struct DrainOrdered {};  // The event may also come from this machine's operator.

// These events come from the shell.
struct AttemptEnded {  // The machine adds the time in its queue to the stages of a success.
  AttemptRef ref;
  AttemptResult result;
};
struct DiskWritten {};  // A StoreResult or ProbeDisk has ended, perhaps with an error.
struct SetupEnded {
  CircuitId circuit;
  base::Result<KeyDigests> key;
};
using task::Progress;
struct Advanced {                 // Work has made progress that has no fraction.
  std::optional<AttemptRef> ref;  // If it is empty, the work is the running setup.
};
struct TimerFired {};  // The time that next_tick() returned has come.

using Event = std::variant<Welcomed, Disconnected, Assigned, Cancelled, Recalled, Acknowledged,
                           SetupRequested, SetupCancelled, DrainOrdered, AttemptEnded, DiskWritten,
                           SetupEnded, Progress, Advanced, TimerFired>;

// --- effects --------------------------------------------------------------------------------

// A message to the leader, where it becomes an event of the scheduler.
using Message = std::variant<task::Heartbeat, task::WorkerDraining, task::AttemptStarted,
                             task::AttemptReturned, task::AttemptSucceeded, task::AttemptFailed,
                             task::SetupSucceeded, task::SetupFailed>;

struct Send {  // Messages follow the Hello in order, and are dropped if there is no stream.
  Message message;
};
struct StartAttempt {  // Runs the attempt in a free slot. AttemptEnded answers.
  AttemptRef ref;
};
struct StopAttempt {  // Interrupts the attempt. AttemptEnded still follows, as soon as possible.
  AttemptRef ref;
};
struct DiscardAttempt {  // The attempt will not start, so the shell may erase its inputs.
  AttemptRef ref;
};
struct StoreResult {  // DiskWritten answers it. Effects on the disk are carried out in order.
  AttemptRef ref;
  AttemptResult result;
};
struct RemoveResult {
  AttemptRef ref;
};
struct ProbeDisk {};  // Writes a small file durably, and deletes it. DiskWritten answers.
struct StartSetup {   // SetupEnded answers it. One setup runs at a time, and uses no slot.
  CircuitId circuit;
};
struct StopSetup {  // Interrupts the setup. SetupEnded still follows, as soon as possible.
  CircuitId circuit;
};

using Effect = std::variant<Send, StartAttempt, StopAttempt, DiscardAttempt, StoreResult,
                            RemoveResult, ProbeDisk, StartSetup, StopSetup>;
using Effects = std::vector<Effect>;

// --- the machine ----------------------------------------------------------------------------

struct Profile {
  WorkerId id;
  std::string version, kernels;  // `kernels` names the arithmetic backend.
  std::size_t slots = 1;         // The number of attempts that run at a time.
  std::uint64_t memory_bytes = 0;
  statement::ProofSystems proof_systems = {statement::kGroth16};
};

struct Summary {
  bool welcomed = false;  // The leader of the current connection has welcomed this worker.
  task::Term term;        // The term of the last leader that welcomed this worker.
  bool draining = false;
  std::size_t slots_used = 0;
  std::size_t unacknowledged = 0;  // The results that the leader has not acknowledged yet.
  std::size_t succeeded = 0, failed = 0, cancelled = 0;  // The counts of this process's attempts.
  bool is_stalled = false;  // An attempt, the setup or the disk has long made no progress.
};

// The same options, results and events give the same effects. It is not thread-safe.
class StateMachine {
 public:
  // `results` are those that earlier processes left on disk. REQUIRES: options.slots > 0.
  StateMachine(Profile options, std::map<AttemptRef, AttemptResult> results);

  // REQUIRES: `now` never decreases.
  Effects on(Event event, Time now);

  // Returns the time at which to call on(TimerFired). An event may bring it forward.
  [[nodiscard]] Time next_tick() const;

  // Returns the first message of a new stream. Later changes are sent on that stream, or appear in
  // the next Hello. `loaded_keys` are the digests of the keys in memory.
  [[nodiscard]] task::WorkerJoined hello(std::vector<std::string> loaded_keys) const;

  // Returns true if no attempt is left and every result has been acknowledged.
  [[nodiscard]] bool is_idle() const { return attempts_.empty(); }
  [[nodiscard]] Summary summary() const;

  // Asserts what must hold after each event. Its cost grows with the number of attempts.
  void check_invariants() const;

 private:
  enum class Phase { queued, running, stopping, unacknowledged };
  struct Attempt {
    Phase phase = Phase::queued;
    double fraction = 0;                  // The progress of the proof.
    std::optional<AttemptResult> result;  // The result is set when it is unacknowledged.
    Time since{};                         // The time of its assignment, last progress or result.
    task::Stages::Duration queued{0};     // The time that it waited for a slot.
    bool is_stored = false;               // The result is on disk, or on its way there.

    [[nodiscard]] bool has_slot() const {
      return phase == Phase::running || phase == Phase::stopping;
    }
  };
  struct Setup {
    CircuitId circuit;
    bool stopping = false;
  };

  void handle(Welcomed& event);
  void handle(Disconnected& event);
  void handle(Assigned& event);
  void handle(Cancelled& event);
  void handle(Recalled& event);
  void handle(Acknowledged& event);
  void handle(SetupRequested& event);
  void handle(SetupCancelled& event);
  void handle(DrainOrdered& event);
  void handle(AttemptEnded& event);
  void handle(DiskWritten& event);
  void handle(SetupEnded& event);
  void handle(Progress& event);
  void handle(Advanced& event);
  void handle(TimerFired& event);

  Attempt* find(const AttemptRef& ref);
  [[nodiscard]] std::size_t count(Phase phase) const;
  [[nodiscard]] std::size_t slots_used() const;
  void fill_slots();
  void discard_queued(const AttemptRef& ref);
  void start_setup();
  void use_disk();
  [[nodiscard]] base::Duration disk_delay() const;
  [[nodiscard]] base::Duration time_since(Time time) const;
  void send(Message message) { effects_.emplace_back(Send{std::move(message)}); }
  void send_result(const AttemptRef& ref, const AttemptResult& result);

  Profile options_;
  Effects effects_;
  Time now_{};

  bool welcomed_ = false;
  task::Term term_;
  base::Duration heartbeat_{};
  Time heartbeat_at_{};
  bool draining_ = false;

  std::map<AttemptRef, Attempt> attempts_;
  std::deque<AttemptRef> queue_;  // The queued attempts, oldest first.
  std::deque<Setup> setups_;      // The first one is running.
  Time setup_advanced_at_{};

  std::optional<Time> writing_since_;  // At most one StoreResult or ProbeDisk is outstanding.
  Time probe_at_{};
  base::Duration last_write_{0}, write_before_last_{0};  // The durations of those writes.

  std::size_t succeeded_ = 0, failed_ = 0, cancelled_ = 0;
};

}  // namespace zkp::cluster::worker::machine
