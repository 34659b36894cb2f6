#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "network/scheduler/events.h"

namespace zkp::network::scheduler {

// The time that leases are measured in, since the leader's start. It stands still while the
// leader's process is paused, because no heartbeat can arrive then.
using LeaseTime = base::Duration;

enum class Health {
  active,       // gets tasks
  suspect,      // disconnected or silent, but its lease has not ended
  draining,     // finishes its attempts, and gets no more
  quarantined,  // sent a wrong proof or key; gets no tasks for a time, or until it is released
  dead,         // its lease has ended; forgotten after a while
};
const char* name_of(Health health);

struct Worker {
  std::string version, kernels;
  std::size_t slots = 0, used = 0;                 // only Workers changes these two, and `alive`
  std::uint64_t memory_bytes = 0, used_bytes = 0;  // used: predicted, for all proofs together
  statement::ProofSystems proof_systems;
  std::vector<std::string> loaded_keys;                         // the latest used last
  std::map<std::string, LeaseTime, std::less<>> avoided_until;  // for tasks with these keys
  LeaseTime heard{};
  base::Time last_heard{};
  bool alive = false;  // its lease runs
  bool connected = false, draining = false;
  WorkerRecord record;
  // After wrong proofs and keys for which may_quarantine() did not allow a quarantine.
  LeaseTime suspended_until{};
  int suspensions = 0;
};

// What a worker must have for a task.
struct Need {
  std::string_view proof_system;
  std::uint64_t memory_bytes = 0;        // at least
  std::uint64_t memory_floor_bytes = 0;  // more than this, unless 0
  std::string_view key_digest;           // preferably with this key in memory
  WorkerId not_again;                    // preferably another worker than this one
  // It must be free too, unless the worker has no other task. So it never keeps a task from running.
  std::uint64_t extra_memory_bytes = 0;
};
// The extra memory of a task that must have a worker for itself.
inline constexpr std::uint64_t kAllMemory = std::uint64_t{1} << 50;

// The workers that this leader knows, and the choice of a worker for a task. Single-threaded.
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
  void recall(const WorkerRecords& records, LeaseTime lease_now, base::Time now);
  // Of every worker that is alive or quarantined.
  [[nodiscard]] WorkerRecords records() const;
  // False if there are too many. If a worker connects again, only its record is kept.
  bool join(const WorkerJoined& event, LeaseTime lease_now, base::Time now);
  // Null if it is not known.
  Worker* find(const WorkerId& id);
  void heard(const WorkerId& id, LeaseTime lease_now, base::Time now);
  void note_key(const WorkerId& id, const std::string& key_digest);
  // REQUIRES: it is known.
  void take_slot(const WorkerId& id, std::uint64_t memory_bytes);
  // Does nothing if it uses none.
  void free_slot(const WorkerId& id, std::uint64_t memory_bytes);
  // Ends its lease.
  void lose(const WorkerId& id);
  // Whether this worker may be quarantined. The first one always may. Further ones may while the
  // quarantined workers have at most a third of all slots. Otherwise a faulty version or a damaged
  // key would quarantine every worker, and the network would stop.
  [[nodiscard]] bool may_quarantine(const WorkerId& id) const;
  // Returns the workers whose lease has just ended. Forgets those that died long ago.
  std::vector<WorkerId> expire(LeaseTime lease_now);

  using Reserved = std::set<const Worker*>;
  // The best worker with a free slot and enough free memory; null if there is none.
  [[nodiscard]] const WorkerId* choose(const Need& need, const Reserved& reserved,
                                       LeaseTime lease_now) const;
  // For a task that waits for memory: the worker with the most free memory that could hold it gets
  // no other tasks. Otherwise smaller tasks would take all memory that becomes free.
  // It chooses none of `spared`.
  void reserve(const Need& need, Reserved& reserved, LeaseTime lease_now,
               const Reserved& spared = {}) const;
  // The worker `not_again` has declined a task. If another one can take such tasks, they wait for that one
  // for a while. A worker that declines is always free, so it would get them all.
  void avoid(const Need& need, LeaseTime lease_now);
  // The best worker for a key setup that is not in `busy`; null if there is none.
  [[nodiscard]] const WorkerId* choose_for_setup(const std::vector<WorkerId>& busy,
                                                 LeaseTime lease_now) const;
  // Returns what the active workers can run. It notices a quarantine or a drain within a heartbeat.
  [[nodiscard]] task::Abilities abilities(LeaseTime lease_now) const;
  // Stops counting at `max`.
  [[nodiscard]] std::size_t free_slots(std::size_t max, LeaseTime lease_now) const;

  // Whether it is connected and sends heartbeats.
  [[nodiscard]] bool is_heard(const Worker& worker, LeaseTime lease_now) const;
  [[nodiscard]] Health health(const Worker& worker, LeaseTime lease_now) const;
  [[nodiscard]] const std::map<WorkerId, Worker>& all() const { return workers_; }

  // Asserts that choices look at exactly the workers that have a free slot.
  void check_invariants() const;

 private:
  using Entry = std::map<WorkerId, Worker>::value_type;
  struct MostFreeFirst {
    bool operator()(const Entry* a, const Entry* b) const;
  };
  // Calls edit(Worker&) if the worker is known, and keeps with_free_slot_ in order.
  template <class Edit>
  void change(const WorkerId& id, const Edit& edit);
  bool make_room();
  // Whether it could take the task, now or once its other tasks have ended.
  [[nodiscard]] bool suits(const Worker& worker, const Need& need, LeaseTime lease_now) const;

  const Options options_;
  std::map<WorkerId, Worker> workers_;
  // Those that are alive and have a free slot. So busy workers cost a choice no time.
  std::set<const Entry*, MostFreeFirst> with_free_slot_;
  // This cache lasts for a heartbeat, or until a worker joins or is lost.
  mutable std::optional<task::Abilities> abilities_;
  mutable LeaseTime abilities_until_{};
};

}  // namespace zkp::network::scheduler
