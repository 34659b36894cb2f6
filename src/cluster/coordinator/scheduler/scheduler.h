#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/random.h"
#include "cluster/coordinator/scheduler/effects.h"
#include "cluster/coordinator/scheduler/events.h"
#include "cluster/coordinator/scheduler/fair_queuing.h"
#include "cluster/coordinator/scheduler/queues.h"
#include "cluster/coordinator/scheduler/setups.h"
#include "cluster/coordinator/scheduler/timings.h"
#include "cluster/coordinator/scheduler/workers.h"

namespace zkp::cluster::coordinator::scheduler {

struct Policy {
  base::Duration heartbeat = std::chrono::seconds(2);
  int heartbeats_missed = 3;  // A lease ends after this many missed heartbeats.
  // The store is read this often, to make up for lost notifications. Many queues make it rarer.
  base::Duration poll = std::chrono::seconds(2);
  // The interval at which the leader compares its attempts with those in the store.
  base::Duration compare = std::chrono::seconds(10);
  base::Duration retention = std::chrono::days(30);  // Finished tasks are kept this long.
  std::size_t max_workers = 1024;
  // With more queues than this, a change makes the leader read only the queues of its project.
  std::size_t few_queues = 16;
  // The limit on the inputs that are being read and sent to workers. Further tasks wait, so that a
  // few large witnesses cannot use up all memory or all threads.
  std::uint64_t max_input_bytes = std::uint64_t{256} << 20;
  std::size_t max_setups = 2;  // The maximum number of concurrent key setups in the cluster.
  int max_setup_failures = 3;  // A circuit fails after this many failed setups.
  std::uint64_t seed = 0;      // The seed for the jitter of backoffs.

  [[nodiscard]] base::Duration lease() const { return heartbeat * heartbeats_missed; }
  // Returns the first lease of an attempt or setup, which allows for sending `bytes` at 128 kbit/s.
  // The lease can be long, because it ends sooner if the worker or its connection is lost.
  [[nodiscard]] base::Duration delivery(std::uint64_t bytes) const {
    return 5 * lease() + base::Duration(bytes / 16);
  }
  [[nodiscard]] base::Duration between_lease_checks() const {
    return std::max(heartbeat / 2, base::Duration(1));
  }
};

struct Counters {
  std::uint64_t tasks_assigned = 0;
  std::uint64_t assignments_failed = 0;  // The number of attempts that ended without a result.
  std::uint64_t poll_cycles = 0;
  std::uint64_t queue_depth = 0;  // The last survey counted this many pending tasks.
  base::Duration oldest_pending_age{0};
};

struct WorkerView {
  WorkerId id;
  Health health = Health::active;
  bool draining = false;  // Unlike `health`, this still shows a drain after the worker has left.
  std::string version, kernels;
  std::size_t slots = 0, used = 0;  // `used` counts the occupied slots.
  std::uint64_t memory_bytes = 0;
  statement::ProofSystems proof_systems;
  std::size_t loaded_keys = 0;
  base::Time last_heard{};
  Condition condition = Condition::healthy;
  std::optional<double> relative_speed = {};  // See Vitals.
  base::Duration disk_delay{0};
  AttemptCounts counts = {};
  std::size_t faults = 0;  // See Reliability.
};

// Decides what the leader does: which tasks it claims, which worker gets each task, and what
// happens when an attempt ends. An attempt is one assignment of a task to a worker, and its lease
// is the time that the worker has until its next heartbeat. This is a state machine without I/O:
// the same options and events give the same effects. Each term of leadership has its own scheduler,
// whose first event is TookOver. It is not thread-safe.
//
// These invariants hold after each event, and are asserted in every build:
//  1. A task has at most one attempt in flight.
//  2. An attempt has a worker, or is ending. It stays until its claim is answered.
//  3. A connected worker uses a slot, and the memory of a proof and its inputs, for each attempt
//     that is being claimed, assigned or running, and one for each stray that holds a slot.
//  4. A worker whose lease has ended has no attempt and no stray.
//  5. No attempt outlives its lease by more than half a heartbeat.
//  6. If an attempt is in the phase `verifying`, its proof is being verified.
//  7. input_bytes_ is the size of the inputs of the attempts that are being claimed or assigned.
//  8. If the queues may have changed and a slot is free, a read is running or scheduled.
//  9. The next tick is in the future, and at most half a heartbeat away.
class Scheduler {
 public:
  explicit Scheduler(const Policy& options);

  // `now` may jump in either direction without costing a worker its lease.
  Effects on(Event event, base::Time now);
  // Returns the time at which to call on(Tick), unless another event comes first.
  [[nodiscard]] base::Time next_tick() const;

  [[nodiscard]] const Counters& counters() const { return counters_; }
  [[nodiscard]] std::vector<WorkerView> workers() const;
  // Returns whether the worker is connected and sends heartbeats.
  [[nodiscard]] bool hears(const WorkerId& worker) const;
  // Returns what the next leader must know about the workers.
  [[nodiscard]] WorkerRecords worker_records() const { return workers_.records(); }
  // Returns whether it remembers the worker. That includes dead workers, which have no record.
  [[nodiscard]] bool knows(const WorkerId& worker) { return workers_.find(worker) != nullptr; }
  [[nodiscard]] std::size_t in_flight_count() const { return flights_.size(); }

 private:
  enum class Phase {
    claiming,   // A worker has been chosen, and the store is recording that.
    given_up,   // The attempt was given up while claiming. Its release must wait for the claim.
    assigned,   // The attempt has been sent to the worker.
    running,    // The worker has started the attempt.
    verifying,  // The proof has arrived, and is being verified.
    ending,     // The store is recording the end of the attempt.
  };
  // An attempt that is in flight, which means that it has been claimed and has not ended.
  struct Flight {
    AttemptRef ref;
    std::uint64_t input_bytes = 0;
    Phase phase = Phase::ending;
    statement::ProjectId project;
    std::string key_digest, proof_system;
    std::uint64_t key_memory_bytes = 0, memory_floor_bytes = 0;
    std::uint64_t extra_memory_bytes = 0;  // For the inputs, or kAllMemory to run alone.
    int failures = 0, max_attempts = 0, losses = 0;
    std::vector<WorkerId> failed_on;
    WorkerId worker;
    LeaseTime slot_since{}, lease_until{};
    double fraction = 0;  // The progress that was last reported, from 0 to 1.
    TaskKind kind;
    bool has_upload = false, has_stalled = false;
    bool is_queued = false,
         is_recalled = false;  // While assigned, it waits at its worker for a slot.
    // These describe the sending of the attempt. `sent_at` is empty if its time cannot be measured.
    std::optional<LeaseTime> sent_at;
    bool had_key = false;
    std::size_t load = 0;

    [[nodiscard]] std::uint64_t memory_bytes() const {
      return key_memory_bytes + extra_memory_bytes;
    }
  };
  // An attempt that has ended in the store, but that its worker still runs.
  struct Stray {
    bool is_wanted =
        false;  // It has stalled, but may still complete its task. Others are cancelled.
    bool is_overtaken = false;  // Another attempt has made the proof.
    bool holds_slot = false;
    std::uint64_t memory_bytes = 0;
    LeaseTime cancelled_at{};
    base::Duration stall_time{0};  // It counts as stalled after this time without progress.
  };
  static std::uint64_t extra_memory_bytes_of(const task::Task& task);
  static Flight flight_of(const TaskInFlight& entry);
  static bool occupies_slot(Phase phase);
  static bool is_being_claimed(Phase phase) {
    return phase == Phase::claiming || phase == Phase::given_up;
  }
  static bool is_sent(Phase phase) { return phase == Phase::assigned || phase == Phase::running; }
  static bool sends_inputs(Phase phase) {
    return phase == Phase::claiming || phase == Phase::assigned;
  }
  // In these phases, the store's pending answer will say what happened to the task.
  static bool is_ending(Phase phase) { return phase == Phase::verifying || phase == Phase::ending; }
  void set_phase(Flight& flight, Phase phase);
  void check_invariants() const;
  void check_invariants_of(const Flight& flight) const;

  void handle(TookOver& event);
  void handle(Claimed& event);
  void handle(QueuesRead& event);
  void handle(InFlightListed& event);
  void handle(ListFailed& event);
  void handle(AttemptClosed& event);
  void handle(ProofVerified& event);
  void handle(Surveyed& event);
  void handle(OverdueFailed& event);
  void handle(SetupChecked& event);
  void handle(CircuitFailed& event);
  void handle(FinishedRemoved& event);
  void handle(TaskSubmitted& event);
  void handle(TaskEnded& event);
  void handle(CircuitChanged& event);
  // These handle events from workers (worker_events.cpp).
  void handle(WorkerJoined& event);
  void handle(WorkerLeft& event);
  void handle(WorkerDraining& event);
  void handle(Heartbeat& event);
  void handle(AttemptStarted& event);
  void handle(AttemptReturned& event);
  void handle(AttemptSucceeded& event);
  void handle(AttemptFailed& event);
  void handle(SetupSucceeded& event);
  void handle(SetupFailed& event);
  void note_return(const WorkerJoined& event);
  void note_sent(Flight& flight);
  void note_success(const Flight& flight, const std::optional<task::Stages>& stages);
  void handle(DrainRequested& event);
  void handle(ReleaseRequested& event);
  void handle(Tick&) {}

  void pass_time(base::Time now);
  void run_timers();
  void expire_leases();
  void review_workers();
  void fail_overdue();
  void compare();

  // These claim and assign tasks (placement.cpp).
  void schedule_work();
  void read_queues();
  [[nodiscard]] bool needs_read() const { return queues_outdated_ || changed_.size() > 0; }
  void note_change(const task::SomeProjects& projects);
  void fill_slots();
  const Queues::Queue* fill_one_slot(bool may_assign_ahead);
  [[nodiscard]] Need need_of(const task::QueuedTask& queued) const;
  // Returns what the attempt's task would need from another worker.
  static Need need_of(const Flight& flight);
  const WorkerId* choose_or_reserve(const Need& need, Workers::Reserved& reserved);
  [[nodiscard]] bool has_room_for_inputs(const task::Task& task) const;
  void claim(const task::QueuedTask& queued, const WorkerId& worker);
  void survey();

  // These assign tasks beyond a worker's slots, and take them back (ahead.cpp).
  const Queues::Queue* assign_one_ahead();
  void recall_late_attempts();

  // These move stalled attempts, and track strays (stalls.cpp).
  void check_progress(const Heartbeat& event);
  [[nodiscard]] base::Duration stall_time_of(const Flight& flight) const;
  void move_stalled(Flight& flight, base::Duration idle);
  bool check_strays(const Heartbeat& event);
  // Forgets the worker's strays that are not in `kept`.
  void keep_strays(const WorkerId& worker, const std::set<AttemptRef>& kept);
  void forget_stray(const AttemptRef& ref, const WorkerId& worker);
  void cancel_strays(const TaskId& task);
  void cancel_stray(const AttemptRef& ref, const WorkerId& worker, Stray& stray);

  // These find and end attempts (endings.cpp).
  Flight* find(const AttemptRef& ref);
  Flight* find_at_worker(const AttemptRef& ref, const WorkerId& worker);
  std::vector<AttemptRef> attempts_at(const WorkerId& worker) const;
  void drop(const TaskId& task);
  void withdraw(const TaskId& task);
  void release(Flight& flight, base::Time not_before,
               std::optional<task::Failure> failure = std::nullopt);
  void end(Flight& flight);
  void fail(Flight& flight, task::Failure failure);
  void end_with_failure(Flight& flight, task::Failure failure);
  void end_declined(Flight& flight, task::Failure failure);
  void lose(Flight& flight, bool has_lost_worker);
  void blame_for_losses(Flight& flight);
  void blame_for_failures(const Flight& flight, const WorkerId& prover);
  void note_fault(const WorkerId& worker);
  void lose_worker(const WorkerId& worker);
  void quarantine(const WorkerId& worker, const std::string& reason);

  void emit(Effect effect) { effects_.push_back(std::move(effect)); }
  bool connected(const WorkerId& worker);
  template <class Message>
  void send_if_connected(const WorkerId& worker, Message message) {
    if (connected(worker)) emit(std::move(message));
  }

  const Policy options_;
  base::SeededRandom random_;
  Effects effects_;
  Counters counters_;

  std::size_t events_unchecked_ = 0;
  base::Time now_{};
  LeaseTime lease_now_{};
  bool took_over_ = false;

  Workers workers_;
  Setups setups_;
  Queues queues_;
  FairQueuing fair_queuing_;
  Timings timings_;
  std::map<TaskId, Flight> flights_;
  std::map<std::pair<AttemptRef, WorkerId>, Stray> strays_;
  std::uint64_t input_bytes_ = 0;                  // The inputs being read or sent (invariant 7).
  std::size_t open_claims_ = 0, open_proofs_ = 0;  // The flights being claimed and verified.
  // The workers that get an acknowledgement once the store has recorded the end of the attempt.
  std::map<AttemptRef, WorkerId> acks_owed_;
  std::map<WorkerId, std::set<AttemptRef>> verifying_;  // The proofs that are being verified.

  bool queues_outdated_ = false, reading_ = false;  // A ReadQueues is needed, or is outstanding.
  task::SomeProjects changed_;  // Unless queues_outdated_ is set, only these projects must be read.
  ReadQueues last_read_;
  base::Time read_at_{}, read_not_before_{};
  base::Time all_read_at_{};  // All projects were last read at this time.

  base::Time compare_at_{};
  // The attempts that the answer to ListInFlight must contain. It is set while that is outstanding.
  std::optional<std::set<AttemptRef>> compared_;
  std::set<TaskId> dropped_since_compare_;  // The answer may still contain these tasks.

  bool survey_due_ = false, surveying_ = false, count_due_ = false;
  bool survey_outdated_ = false;  // A circuit got its key or failed after the survey began.
  bool has_unsurveyed_tasks_ = false;
  // These are the beginnings of the latest survey, and of the latest one that has succeeded.
  base::Time survey_began_at_{}, surveyed_at_{};
  bool failing_overdue_ = false, removing_ = false;
  base::Time survey_not_before_{}, poll_at_{}, lease_check_at_{}, remove_at_{};
  std::optional<base::Time> due_at_;  // The next deadline or not_before, from the last Survey.
};

}  // namespace zkp::cluster::coordinator::scheduler
