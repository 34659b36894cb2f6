#include "network/scheduler/workers.h"

#include <algorithm>
#include <tuple>

namespace zkp::network::scheduler {
namespace {

// A dead worker is removed this long after its last message, unless it is quarantined.
constexpr base::Duration kDeadRetention = std::chrono::minutes(10);
// A worker that has declined a task gets no tasks with the same key for this long.
constexpr base::Duration kAvoidDuration = std::chrono::seconds(10);
constexpr std::size_t kMaxKeys = 64;  // The number of keys that are remembered for each worker.

std::uint64_t free_bytes_of(const Worker& worker) {
  return worker.memory_bytes - std::min(worker.used_bytes, worker.memory_bytes);
}

bool has_key(const Worker& worker, std::string_view digest) {
  return !digest.empty() &&
         std::ranges::find(worker.loaded_keys, digest) != worker.loaded_keys.end();
}

std::size_t free_slots_of(const Worker& worker) {
  return worker.slots > worker.used ? worker.slots - worker.used : 0;
}

bool has_free_slot(const Worker& worker) { return worker.alive && free_slots_of(worker) > 0; }

}  // namespace

const char* name_of(Health health) {
  switch (health) {
    case Health::active:
      return "active";
    case Health::suspect:
      return "suspect";
    case Health::draining:
      return "draining";
    case Health::quarantined:
      return "quarantined";
    case Health::dead:
      return "dead";
  }
  ZKP_ASSERT(false);
}

bool Workers::MostFreeFirst::operator()(const Entry* a, const Entry* b) const {
  const std::size_t free_a = free_slots_of(a->second), free_b = free_slots_of(b->second);
  return free_a != free_b ? free_a > free_b : a->first < b->first;
}

template <class Edit>
void Workers::change(const WorkerId& id, const Edit& edit) {
  const auto found = workers_.find(id);
  if (found == workers_.end()) return;
  with_free_slot_.erase(&*found);
  edit(found->second);
  if (has_free_slot(found->second)) with_free_slot_.insert(&*found);
}

void Workers::check_invariants() const {
  const auto listed = [](const Entry& entry) { return has_free_slot(entry.second); };
  ZKP_ASSERT(std::ranges::count_if(workers_, listed) == std::ssize(with_free_slot_));
  ZKP_ASSERT(std::ranges::is_sorted(with_free_slot_, MostFreeFirst{}));
}

// Evicts a dead worker if the table is full, quarantined ones last. Returns whether there is room.
bool Workers::make_room() {
  if (workers_.size() < options_.max_workers) return true;
  const auto oldest = std::ranges::min_element(workers_, {}, [](const auto& entry) {
    return std::tuple(entry.second.alive, entry.second.record.quarantined, entry.second.heard);
  });
  if (oldest->second.alive) return false;
  workers_.erase(oldest);
  return true;
}

void Workers::restore(const WorkerRecords& records, LeaseTime lease_now, base::Time now) {
  for (const auto& [id, record] : records) {
    if (!make_room()) return;
    workers_[id] = Worker{.heard = lease_now,
                          .last_heard = now,
                          .alive = true,
                          .draining = record.draining,
                          .record = record};
  }
}

WorkerRecords Workers::records() const {
  WorkerRecords records;
  for (const auto& [id, worker] : workers_) {
    if (worker.alive || worker.record.quarantined) records[id] = worker.record;
  }
  return records;
}

bool Workers::join(const WorkerJoined& event, LeaseTime lease_now, base::Time now) {
  if (!workers_.contains(event.worker) && !make_room()) return false;
  abilities_.reset();
  workers_.try_emplace(event.worker);
  change(event.worker, [&](Worker& worker) {
    WorkerRecord record = std::move(worker.record);
    worker = Worker{.version = event.version,
                    .kernels = event.kernels,
                    .slots = event.slots,
                    .memory_bytes = event.memory_bytes,
                    .proof_systems = event.proof_systems,
                    .heard = lease_now,
                    .last_heard = now,
                    .alive = true,
                    .connected = true,
                    .draining = event.draining || record.draining,
                    .record = std::move(record),
                    .suspended_until = worker.suspended_until,
                    .suspensions = worker.suspensions};
  });
  for (const std::string& digest : event.loaded_keys) note_key(event.worker, digest);
  return true;
}

Worker* Workers::find(const WorkerId& id) {
  const auto found = workers_.find(id);
  return found == workers_.end() ? nullptr : &found->second;
}

void Workers::heard(const WorkerId& id, LeaseTime lease_now, base::Time now) {
  Worker* worker = find(id);
  if (worker == nullptr || !worker->connected) return;
  worker->heard = lease_now;
  worker->last_heard = now;
}

void Workers::note_key(const WorkerId& id, const std::string& key_digest) {
  Worker* worker = find(id);
  if (worker == nullptr || key_digest.empty()) return;
  std::erase(worker->loaded_keys, key_digest);
  if (worker->loaded_keys.size() == kMaxKeys)
    worker->loaded_keys.erase(worker->loaded_keys.begin());
  worker->loaded_keys.push_back(key_digest);
}

void Workers::take_slot(const WorkerId& id, std::uint64_t memory_bytes) {
  change(id, [&](Worker& worker) {
    worker.used += 1;
    worker.used_bytes += memory_bytes;
  });
}

void Workers::free_slot(const WorkerId& id, std::uint64_t memory_bytes) {
  change(id, [&](Worker& worker) {
    if (worker.used == 0) return;
    worker.used -= 1;
    worker.used_bytes -= memory_bytes;
  });
}

void Workers::lose(const WorkerId& id) {
  abilities_.reset();
  change(id, [](Worker& worker) { worker.alive = worker.connected = false; });
}

bool Workers::may_quarantine(const WorkerId& id) const {
  std::size_t all = 0, quarantined = workers_.at(id).slots;
  bool first = true;
  for (const auto& [other, worker] : workers_) {
    if (!worker.alive) continue;
    all += worker.slots;
    if (!worker.record.quarantined || other == id) continue;
    quarantined += worker.slots;
    first = false;
  }
  return first || 3 * quarantined <= all;
}

std::vector<WorkerId> Workers::expire(LeaseTime lease_now) {
  std::erase_if(workers_, [&](const auto& entry) {
    const Worker& worker = entry.second;
    return !worker.alive && !worker.record.quarantined && lease_now - worker.heard > kDeadRetention;
  });
  std::vector<WorkerId> expired;
  for (const auto& [id, worker] : workers_) {
    if (worker.alive && lease_now - worker.heard > options_.lease) expired.push_back(id);
  }
  return expired;
}

Health Workers::health(const Worker& worker, LeaseTime lease_now) const {
  if (!worker.alive) return Health::dead;
  if (worker.record.quarantined || lease_now < worker.suspended_until) return Health::quarantined;
  if (worker.draining) return Health::draining;
  return is_heard(worker, lease_now) ? Health::active : Health::suspect;
}

bool Workers::is_heard(const Worker& worker, LeaseTime lease_now) const {
  return worker.connected && lease_now - worker.heard <= 2 * options_.heartbeat;
}

bool Workers::can_run(const Worker& worker, const Need& need, LeaseTime lease_now) const {
  if (worker.memory_bytes < task::min_memory_bytes(need.memory_bytes, need.memory_floor_bytes)) {
    return false;
  }
  const auto avoided = worker.avoided_until.find(need.key_digest);
  return health(worker, lease_now) == Health::active &&
         worker.proof_systems.contains(need.proof_system) &&
         (avoided == worker.avoided_until.end() || avoided->second <= lease_now);
}

// Ties go to the worker with the most free slots. The search stops at an ideal worker.
const WorkerId* Workers::choose(const Need& need, const Reserved& reserved,
                                LeaseTime lease_now) const {
  const std::pair ideal(true, !need.key_digest.empty());
  const WorkerId* best = nullptr;
  std::pair<bool, bool> best_rank;
  for (const Entry* entry : with_free_slot_) {
    const auto& [id, worker] = *entry;
    const std::uint64_t extra_bytes = worker.used > 0 ? need.extra_memory_bytes : 0;
    if (worker.used_bytes >= kAllMemory) continue;
    if (free_bytes_of(worker) < need.memory_bytes + extra_bytes) continue;
    const std::pair rank(id != need.previous_worker, has_key(worker, need.key_digest));
    if (best != nullptr && rank <= best_rank) continue;
    if (reserved.contains(&worker) || !can_run(worker, need, lease_now)) continue;
    if (rank == ideal) return &id;
    best = &id;
    best_rank = rank;
  }
  return best;
}

// Ties are broken by id, so that the choice does not change with the number of free slots.
void Workers::reserve(const Need& need, Reserved& reserved, LeaseTime lease_now,
                      const Reserved& spared) const {
  const Entry* best = nullptr;
  for (const Entry* entry : with_free_slot_) {
    if (spared.contains(&entry->second) || !can_run(entry->second, need, lease_now)) continue;
    if (best == nullptr || std::forward_as_tuple(free_bytes_of(entry->second), best->first) >
                               std::forward_as_tuple(free_bytes_of(best->second), entry->first)) {
      best = entry;
    }
  }
  if (best != nullptr) reserved.insert(&best->second);
}

void Workers::avoid(const Need& need, LeaseTime lease_now) {
  const auto is_other = [&](const auto& entry) {
    return entry.first != need.previous_worker && can_run(entry.second, need, lease_now);
  };
  Worker* worker = find(need.previous_worker);
  if (worker == nullptr || std::ranges::none_of(workers_, is_other)) return;
  std::erase_if(worker->avoided_until,
                [&](const auto& entry) { return entry.second <= lease_now; });
  worker->avoided_until[std::string(need.key_digest)] = lease_now + kAvoidDuration;
}

const WorkerId* Workers::choose_for_setup(const std::vector<WorkerId>& busy,
                                          LeaseTime lease_now) const {
  const WorkerId* best = nullptr;
  std::tuple<std::uint64_t, std::size_t> best_rank;
  for (const auto& [id, worker] : workers_) {
    if (health(worker, lease_now) != Health::active) continue;
    if (std::ranges::find(busy, id) != busy.end() || worker.used_bytes >= kAllMemory) continue;
    const std::tuple rank(free_bytes_of(worker), free_slots_of(worker));
    if (best != nullptr && rank <= best_rank) continue;
    best = &id;
    best_rank = rank;
  }
  return best;
}

task::Abilities Workers::abilities(LeaseTime lease_now) const {
  if (abilities_ && lease_now < abilities_until_) return *abilities_;
  abilities_until_ = lease_now + options_.heartbeat;
  task::Abilities& all = abilities_.emplace();
  for (const auto& [id, worker] : workers_) {
    const Health now = health(worker, lease_now);
    if (now != Health::active && now != Health::suspect) continue;
    for (const std::string& system : worker.proof_systems) {
      all[system] = std::max(all[system], worker.memory_bytes);
    }
  }
  return all;
}

std::size_t Workers::free_slots(std::size_t max, LeaseTime lease_now) const {
  std::size_t free = 0;
  for (const Entry* entry : with_free_slot_) {
    if (health(entry->second, lease_now) == Health::active) free += free_slots_of(entry->second);
    if (free >= max) return max;
  }
  return free;
}

}  // namespace zkp::network::scheduler
