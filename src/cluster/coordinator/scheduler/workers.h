#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/coordinator/scheduler/events.h"
#include "cluster/coordinator/scheduler/vitals.h"

namespace zkp::cluster::coordinator::scheduler {

enum class Health {
  active,       // The worker gets tasks.
  suspect,      // The worker is disconnected or silent, but its lease has not ended.
  draining,     // The worker finishes its attempts, and gets no more.
  quarantined,  // After a wrong proof or key, it gets no tasks for a time or until its release.
  dead,         // The worker's lease has ended. It is removed after a while.
};
const char* name_of(Health health);

struct KnownWorker {
  std::string version, kernels;
  // Only Workers may change these, `alive` and `short_tasks_until`. Tasks that are assigned ahead
  // make `used` exceed `slots`.
  std::size_t slots = 0, used = 0;
  std::uint64_t memory_bytes = 0, used_bytes = 0;  // `used_bytes` is predicted for its attempts.
  statement::ProofSystems proof_systems;
  std::vector<std::string> loaded_keys;  // The most recently used key comes last.
  // By key digest, the time until which the worker gets no tasks with that key.
  std::map<std::string, LeaseTime, std::less<>> avoided_until;
  LeaseTime heard{};        // The time of the worker's last message, on the clock for leases.
  base::Time last_heard{};  // The same moment on the wall clock, for display.
  bool alive = false;       // The worker's lease has not ended.
  bool connected = false, draining = false;
  WorkerRecord record;
  // A suspension is a timed quarantine, which is used when may_quarantine() allows no lasting one.
  LeaseTime suspended_until{};
  int suspensions = 0;

  std::string process_id;
  std::size_t keys_in_memory = 0;  // The number in its last heartbeat, or 0 if that had none.
  AttemptCounts counts;
  Vitals vitals;
  Condition logged_condition = Condition::healthy;
  // When it last got a task, and how many tasks all workers had got by then.
  LeaseTime claimed_at{};
  std::uint64_t claim_number = 0;
  // Until this time its slots are expected to become free soon, as after its last short task.
  std::optional<LeaseTime> short_tasks_until;
  base::Duration last_short_task{0};
  std::deque<LeaseTime> starts;  // For each slot, this says when it last began a task.
};

// The requirements and preferences of a task for its worker.
struct Need {
  std::string_view proof_system;
  std::uint64_t memory_bytes = 0;        // The worker must have at least this much.
  std::uint64_t memory_floor_bytes = 0;  // Unless this is 0, the worker must have more.
  std::string_view key_digest;           // A worker with this key in memory is preferred.
  WorkerId previous_worker;              // The task goes back to this worker only as a last resort.
  // Memory that must also be free unless the worker is idle, so it never keeps a task from running.
  std::uint64_t extra_memory_bytes = 0;
  std::optional<base::Duration> duration =
      {};                                 // The time that a healthy worker is expected to take.
  base::Duration waited{0};               // The time that the task has waited for a slot.
  const WorkerId* passed_over = nullptr;  // Another worker is preferred, even one without the key.
  bool may_probe = false;  // The task may lose time to show whether a worker has recovered.
  // The workers that the task has failed on, or was lost on. After one of these, it waits for a
  // reliable worker. With `must_move`, it also waits for one that is not among them.
  std::span<const WorkerId> failed_on = {};
  bool must_move = false;
};
// The value of extra_memory_bytes for a task that must have a worker to itself.
inline constexpr std::uint64_t kAllMemory = std::uint64_t{1} << 50;

// Tracks the workers that this leader knows, and chooses among them. It is not thread-safe.
class Workers {
 public:
  struct Options {
    base::Duration heartbeat, lease;
    std::size_t max_workers;
  };
  explicit Workers(Options options) : options_(options) {}
  Workers(const Workers&) = delete;
  Workers& operator=(const Workers&) = delete;

  // Adds the workers that the previous leader knew. Each has one lease to connect again.
  void restore(const WorkerRecords& records, LeaseTime lease_now, base::Time now);
  // Returns the records of all workers that are alive, quarantined or unreliable.
  [[nodiscard]] WorkerRecords records() const;
  // Returns false if the table is full. A rejoining worker keeps its record, suspensions, counts
  // and reliability, and its other vitals unless it has restarted.
  bool join(const WorkerJoined& event, LeaseTime lease_now, base::Time now);
  // Returns null if the worker is unknown.
  KnownWorker* find(const WorkerId& id);
  // Renews the lease of a connected worker, because a message has come from it.
  void heard(const WorkerId& id, LeaseTime lease_now, base::Time now);
  // Records that the worker has this key in memory.
  void note_key(const WorkerId& id, const std::string& key_digest);
  // REQUIRES: the worker is known.
  void take_slot(const WorkerId& id, std::uint64_t memory_bytes);
  // Does nothing if the worker uses no slot.
  void free_slot(const WorkerId& id, std::uint64_t memory_bytes);
  // Records that the worker gets a task, which is expected to take this long. take_slot() follows.
  void note_claim(const WorkerId& id, std::optional<base::Duration> duration, LeaseTime lease_now);
  // Records that a task has taken the worker this long. If that is short, it gets tasks ahead.
  void note_duration(const WorkerId& id, base::Duration duration, LeaseTime lease_now);
  void end_short_tasks(const WorkerId& id);
  // Forgets the faults of all workers that this task may have caused.
  void excuse(const TaskId& cause);
  // Ends the worker's lease.
  void lose(const WorkerId& id);
  // Returns whether this worker may be quarantined. The first one always may. Further ones may
  // while the quarantined workers have at most a third of all slots. Otherwise a faulty version or
  // a damaged key would quarantine every worker, and the network would stop.
  [[nodiscard]] bool may_quarantine(const WorkerId& id) const;
  // Returns the workers whose lease has just ended. Removes those that died long ago.
  std::vector<WorkerId> expire(LeaseTime lease_now);

  // Drops old evidence about the workers. Returns those whose condition has changed since the last call.
  std::vector<WorkerId> review(LeaseTime lease_now);

  using Reserved = std::set<const KnownWorker*>;
  // Returns the best worker with a free slot and enough free memory, or null if there is none. A
  // slow, stalled or unreliable worker is chosen only if that helps the task, or as a probe.
  [[nodiscard]] const WorkerId* choose(const Need& need, const Reserved& reserved,
                                       LeaseTime lease_now) const;
  // Returns when the first worker with room for a task ahead needs its claim, at least `lease_now`.
  [[nodiscard]] std::optional<LeaseTime> ahead_due_at(LeaseTime lease_now) const;
  // Returns the healthy workers whose slots are all used, and that can take a task ahead.
  [[nodiscard]] std::vector<const WorkerId*> with_room_ahead(LeaseTime lease_now) const;
  // Returns a candidate at which the task can wait for a slot. If there is none, returns null, and
  // removes the candidates that could run the task in a free slot.
  [[nodiscard]] const WorkerId* choose_ahead(const Need& need, bool may_wait,
                                             std::vector<const WorkerId*>& candidates,
                                             LeaseTime lease_now) const;
  // Returns whether a worker other than `need.previous_worker` can run the task, and does not hang.
  [[nodiscard]] bool has_substitute(const Need& need, LeaseTime lease_now) const;
  // Returns whether a worker that is not in `need.failed_on` is expected to run the task in time.
  [[nodiscard]] bool has_untried(const Need& need, LeaseTime lease_now) const;
  // Reserves a worker for a task that waits for memory: of those that could run it and are not in
  // `spared`, the one with the most free memory. Otherwise smaller tasks would take all memory as
  // it becomes free.
  void reserve(const Need& need, Reserved& reserved, LeaseTime lease_now,
               const Reserved& spared = {}) const;
  // Records that `need.previous_worker` has declined a task. If another worker can run the task,
  // this one gets no tasks with its key for a while. Being always free, it would get them all.
  void avoid(const Need& need, LeaseTime lease_now);
  // Returns the best worker for a key setup that is not in `busy`, or null if there is none.
  [[nodiscard]] const WorkerId* choose_for_setup(const std::vector<WorkerId>& busy,
                                                 LeaseTime lease_now) const;
  // Returns what the active and suspect workers can run. The result may be a heartbeat old.
  [[nodiscard]] task::Abilities abilities(LeaseTime lease_now) const;
  [[nodiscard]] bool has_free_slot(LeaseTime lease_now) const;
  // Counts the free slots of the active workers and, if any is needed, their room ahead, up to `max`.
  [[nodiscard]] std::size_t free_slots(std::size_t max, LeaseTime lease_now) const;

  // Returns whether the worker is connected and sends heartbeats.
  [[nodiscard]] bool is_heard(const KnownWorker& worker, LeaseTime lease_now) const;
  [[nodiscard]] Health health(const KnownWorker& worker, LeaseTime lease_now) const;
  [[nodiscard]] const std::map<WorkerId, KnownWorker>& all() const { return workers_; }

  // Asserts that with_free_slot_ and with_room_ahead_ are complete and sorted.
  void check_invariants() const;

 private:
  using Entry = std::map<WorkerId, KnownWorker>::value_type;
  struct MostFreeFirst {
    bool operator()(const Entry* a, const Entry* b) const;
  };
  // Calls edit(Worker&) if the worker is known, and keeps the sets of entries in order.
  template <class Edit>
  void change(const WorkerId& id, const Edit& edit);
  bool make_room();
  // Returns whether the worker could take the task, now or once its other tasks have ended.
  [[nodiscard]] bool can_run(const KnownWorker& worker, const Need& need,
                             LeaseTime lease_now) const;
  // Like can_run(), but also true for a worker that is away for a moment, and false for one that
  // no task should wait for.
  [[nodiscard]] bool is_worth_waiting_for(const KnownWorker& worker, const Need& need,
                                          LeaseTime lease_now) const;
  // Returns how strong the reasons are not to give this task to this worker, from 0 to 2.
  [[nodiscard]] int doubt_about(const Entry& entry, const Need& need) const;
  [[nodiscard]] bool is_least_doubted(const Entry& entry, const Need& need,
                                      LeaseTime lease_now) const;
  [[nodiscard]] bool helps(const Entry& entry, const Need& need, LeaseTime lease_now) const;
  [[nodiscard]] bool takes_tasks_ahead(const KnownWorker& worker, LeaseTime lease_now) const;
  [[nodiscard]] bool is_due_for_probe(const KnownWorker& worker, LeaseTime lease_now) const;
  [[nodiscard]] const WorkerId* choose_for_probe(const Need& need, const Reserved& reserved,
                                                 LeaseTime lease_now) const;

  const Options options_;
  std::map<WorkerId, KnownWorker> workers_;
  // The live workers that have a free slot. Choices search only these, so busy ones cost no time.
  std::set<const Entry*, MostFreeFirst> with_free_slot_;
  // The live workers that have short tasks, no free slot, and room for a task ahead.
  std::set<const Entry*, MostFreeFirst> with_room_ahead_;
  std::vector<WorkerId> to_probe_;  // The workers that needed probes at the last review().
  // If most workers have faults, the cause is probably elsewhere, and the rest could not do the work.
  bool may_rest_ = true;
  std::uint64_t claims_ = 0, last_probe_ = 0;  // `last_probe_` is the number of that claim.
  // This cache lasts for a heartbeat, or until a worker joins or is lost.
  mutable std::optional<task::Abilities> abilities_;
  mutable LeaseTime abilities_until_{};
};

}  // namespace zkp::cluster::coordinator::scheduler
