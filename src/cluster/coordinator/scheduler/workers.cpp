#include "cluster/coordinator/scheduler/workers.h"

#include <algorithm>
#include <tuple>

namespace zkp::cluster::coordinator::scheduler {
namespace {

// A dead worker is removed this long after its last message, unless it is quarantined.
constexpr base::Duration kDeadRetention = std::chrono::minutes(10);
// A task that has failed repeatedly on the remaining workers waits this long for one that has left.
constexpr base::Duration kMaxRestartTime = std::chrono::minutes(5);
// A worker that has declined a task gets no tasks with the same key for this long.
constexpr base::Duration kAvoidDuration = std::chrono::seconds(10);
constexpr std::size_t kMaxKeys = 64;  // The number of keys that are remembered for each worker.
// Workers get tasks ahead while their tasks take at most this long. Longer ones hide a claim's time.
constexpr base::Duration kMaxShortTask = std::chrono::milliseconds(1500);
// A task ahead is claimed a quarter of a task's time before a slot should need it, or this long.
constexpr base::Duration kMinLeadOfClaim = std::chrono::milliseconds(25);
// The time that is assumed for a task of a kind that no worker has run recently.
constexpr base::Duration kUnknownDuration = std::chrono::seconds(1);
// At least this many other tasks come between two probes, so that probes do not move the median.
// The smaller number applies while the evidence about a worker is changing.
constexpr std::uint64_t kTasksBetweenProbes = 10, kTasksBetweenUrgentProbes = 3;
// A probe does not make a worker load a key whose proof needs more memory than this.
constexpr std::uint64_t kMaxProbeLoadBytes = 256 << 20;

std::uint64_t free_bytes_of(const KnownWorker& worker) {
  return worker.memory_bytes - std::min(worker.used_bytes, worker.memory_bytes);
}

bool has_key(const KnownWorker& worker, std::string_view digest) {
  return !digest.empty() &&
         std::ranges::find(worker.loaded_keys, digest) != worker.loaded_keys.end();
}

std::size_t free_slots_of(const KnownWorker& worker) {
  return worker.slots > worker.used ? worker.slots - worker.used : 0;
}

bool lives_with_free_slot(const KnownWorker& worker) {
  return worker.alive && free_slots_of(worker) > 0;
}

// Returns how many more tasks may wait at the worker: one for every two slots.
std::size_t room_ahead_of(const KnownWorker& worker) {
  if (!worker.alive || !worker.short_tasks_until || worker.used < worker.slots) return 0;
  const std::size_t max = worker.slots + (worker.slots + 1) / 2;
  return max - std::min(worker.used, max);
}

void note_start(KnownWorker& worker, LeaseTime lease_now) {
  worker.starts.push_back(lease_now);
  if (worker.starts.size() > worker.slots) worker.starts.pop_front();
}

bool has_memory_for(const KnownWorker& worker, const Need& need) {
  const std::uint64_t extra_bytes = worker.used > 0 ? need.extra_memory_bytes : 0;
  return worker.used_bytes < kAllMemory && free_bytes_of(worker) >= need.memory_bytes + extra_bytes;
}

bool is_able(const KnownWorker& worker, const Need& need) {
  return worker.memory_bytes >=
             task::min_memory_bytes(need.memory_bytes, need.memory_floor_bytes) &&
         worker.proof_systems.contains(need.proof_system);
}

bool has_failed_on(const Need& need, const WorkerId& id) {
  return std::ranges::find(need.failed_on, id) != need.failed_on.end();
}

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
  with_room_ahead_.erase(&*found);
  edit(found->second);
  if (lives_with_free_slot(found->second)) with_free_slot_.insert(&*found);
  if (room_ahead_of(found->second) > 0) with_room_ahead_.insert(&*found);
}

void Workers::check_invariants() const {
  const auto listed = [](const Entry& entry) { return lives_with_free_slot(entry.second); };
  ZKP_ASSERT(std::ranges::count_if(workers_, listed) == std::ssize(with_free_slot_));
  ZKP_ASSERT(std::ranges::is_sorted(with_free_slot_, MostFreeFirst{}));
  const auto has_room = [](const Entry& entry) { return room_ahead_of(entry.second) > 0; };
  ZKP_ASSERT(std::ranges::count_if(workers_, has_room) == std::ssize(with_room_ahead_));
  ZKP_ASSERT(std::ranges::is_sorted(with_room_ahead_, MostFreeFirst{}));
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
    workers_[id] = KnownWorker{.heard = lease_now,
                               .last_heard = now,
                               .alive = true,
                               .draining = record.draining,
                               .record = record};
    workers_[id].vitals.reliability() = Reliability::resumed(record.faults, lease_now);
  }
}

WorkerRecords Workers::records() const {
  WorkerRecords records;
  for (const auto& [id, worker] : workers_) {
    const Reliability& reliability = worker.vitals.reliability();
    const bool may_return = reliability.is_unreliable() && !worker.draining;
    if (!worker.alive && !worker.record.quarantined && !may_return) continue;
    records[id] = worker.record;
    records[id].faults = reliability.open_faults();
  }
  return records;
}

bool Workers::join(const WorkerJoined& event, LeaseTime lease_now, base::Time now) {
  if (!workers_.contains(event.worker) && !make_room()) return false;
  abilities_.reset();
  workers_.try_emplace(event.worker);
  change(event.worker, [&](KnownWorker& worker) {
    WorkerRecord record = std::move(worker.record);
    Vitals vitals = std::move(worker.vitals);
    if (worker.process_id != event.process_id) vitals.note_restart();
    worker = KnownWorker{.version = event.version,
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
                         .suspensions = worker.suspensions,
                         .process_id = event.process_id,
                         .counts = worker.counts,
                         .vitals = std::move(vitals),
                         .logged_condition = worker.logged_condition,
                         .claimed_at = worker.claimed_at,
                         .claim_number = worker.claim_number};
  });
  for (const std::string& digest : event.loaded_keys) note_key(event.worker, digest);
  return true;
}

KnownWorker* Workers::find(const WorkerId& id) {
  const auto found = workers_.find(id);
  return found == workers_.end() ? nullptr : &found->second;
}

void Workers::heard(const WorkerId& id, LeaseTime lease_now, base::Time now) {
  KnownWorker* worker = find(id);
  if (worker == nullptr || !worker->connected) return;
  worker->heard = lease_now;
  worker->last_heard = now;
}

void Workers::note_key(const WorkerId& id, const std::string& key_digest) {
  KnownWorker* worker = find(id);
  if (worker == nullptr || key_digest.empty()) return;
  std::erase(worker->loaded_keys, key_digest);
  if (worker->loaded_keys.size() == kMaxKeys)
    worker->loaded_keys.erase(worker->loaded_keys.begin());
  worker->loaded_keys.push_back(key_digest);
}

void Workers::take_slot(const WorkerId& id, std::uint64_t memory_bytes) {
  change(id, [&](KnownWorker& worker) {
    worker.used += 1;
    worker.used_bytes += memory_bytes;
  });
}

void Workers::free_slot(const WorkerId& id, std::uint64_t memory_bytes) {
  change(id, [&](KnownWorker& worker) {
    if (worker.used == 0) return;
    worker.used -= 1;
    worker.used_bytes -= memory_bytes;
  });
}

void Workers::note_claim(const WorkerId& id, std::optional<base::Duration> duration,
                         LeaseTime lease_now) {
  KnownWorker& worker = workers_.at(id);
  const bool is_probe = is_due_for_probe(worker, lease_now);
  worker.claim_number = ++claims_;
  if (is_probe) last_probe_ = claims_;
  worker.claimed_at = lease_now;
  if (worker.used < worker.slots) note_start(worker, lease_now);
  if (!duration || *duration > kMaxShortTask) end_short_tasks(id);
}

void Workers::note_duration(const WorkerId& id, base::Duration duration, LeaseTime lease_now) {
  if (duration > kMaxShortTask) return;
  change(id, [&](KnownWorker& worker) {
    if (worker.used > worker.slots) note_start(worker, lease_now);
    worker.last_short_task = duration;
    worker.short_tasks_until = lease_now + duration + std::chrono::milliseconds(100);
  });
}

void Workers::end_short_tasks(const WorkerId& id) {
  change(id, [](KnownWorker& worker) { worker.short_tasks_until.reset(); });
}

void Workers::excuse(const TaskId& cause) {
  for (auto& [id, worker] : workers_) worker.vitals.reliability().excuse(cause);
}

void Workers::lose(const WorkerId& id) {
  abilities_.reset();
  change(id, [](KnownWorker& worker) { worker.alive = worker.connected = false; });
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
    const KnownWorker& worker = entry.second;
    return !worker.alive && !worker.record.quarantined && lease_now - worker.heard > kDeadRetention;
  });
  std::vector<WorkerId> expired;
  for (const auto& [id, worker] : workers_) {
    if (worker.alive && lease_now - worker.heard > options_.lease) expired.push_back(id);
  }
  return expired;
}

std::vector<WorkerId> Workers::review(LeaseTime lease_now) {
  std::vector<WorkerId> changed;
  to_probe_.clear();
  std::size_t alive = 0, resting = 0;
  for (auto& [id, worker] : workers_) {
    if (worker.short_tasks_until && *worker.short_tasks_until < lease_now) end_short_tasks(id);
    worker.vitals.expire(lease_now);
    if (worker.alive) ++alive;
    if (worker.alive && worker.vitals.reliability().rests()) ++resting;
    if (worker.vitals.probe_interval()) to_probe_.push_back(id);
    const Condition condition = worker.vitals.condition();
    if (std::exchange(worker.logged_condition, condition) != condition) changed.push_back(id);
  }
  may_rest_ = 2 * resting <= alive;
  return changed;
}

Health Workers::health(const KnownWorker& worker, LeaseTime lease_now) const {
  if (!worker.alive) return Health::dead;
  if (worker.record.quarantined || lease_now < worker.suspended_until) return Health::quarantined;
  if (worker.draining) return Health::draining;
  return is_heard(worker, lease_now) ? Health::active : Health::suspect;
}

bool Workers::is_heard(const KnownWorker& worker, LeaseTime lease_now) const {
  return worker.connected && lease_now - worker.heard <= 2 * options_.heartbeat;
}

bool Workers::can_run(const KnownWorker& worker, const Need& need, LeaseTime lease_now) const {
  const auto avoided = worker.avoided_until.find(need.key_digest);
  return is_able(worker, need) && health(worker, lease_now) == Health::active &&
         (avoided == worker.avoided_until.end() || avoided->second <= lease_now);
}

// A worker without slots has yet to connect to this leader, so its abilities are unknown.
bool Workers::is_worth_waiting_for(const KnownWorker& worker, const Need& need,
                                   LeaseTime lease_now) const {
  const Health now = health(worker, lease_now);
  const bool may_return = need.must_move && (now == Health::dead || now == Health::draining) &&
                          !worker.record.quarantined && lease_now - worker.heard < kMaxRestartTime;
  return (now == Health::active || now == Health::suspect || may_return) &&
         (worker.slots == 0 || is_able(worker, need)) && !worker.vitals.hangs() &&
         worker.vitals.condition() != Condition::declining;
}

int Workers::doubt_about(const Entry& entry, const Need& need) const {
  if (need.must_move && has_failed_on(need, entry.first)) return 2;
  const Reliability& reliability = entry.second.vitals.reliability();
  return (need.failed_on.empty() ? may_rest_ && reliability.rests() : reliability.is_unreliable())
             ? 1
             : 0;
}

// A worker that crashes is always free, so a task must be willing to wait for a busy one.
bool Workers::is_least_doubted(const Entry& entry, const Need& need, LeaseTime lease_now) const {
  const int doubt = doubt_about(entry, need);
  return doubt == 0 || std::ranges::none_of(workers_, [&](const Entry& other) {
           return doubt_about(other, need) < doubt &&
                  is_worth_waiting_for(other.second, need, lease_now);
         });
}

bool Workers::has_untried(const Need& need, LeaseTime lease_now) const {
  return std::ranges::any_of(workers_, [&](const Entry& other) {
    return !has_failed_on(need, other.first) && is_worth_waiting_for(other.second, need, lease_now);
  });
}

// A task takes a slow worker once it has waited for as long as it would lose there. It then takes
// at most twice as long as with the better choice, and with a backlog every worker has work.
bool Workers::helps(const Entry& entry, const Need& need, LeaseTime lease_now) const {
  if (!is_least_doubted(entry, need, lease_now)) return false;
  const Vitals& vitals = entry.second.vitals;
  const int handicap = vitals.handicap();
  if (handicap == 0) return true;
  const bool has_stalled_here = handicap == 2 && entry.first == need.previous_worker;
  const base::Duration delay = vitals.delay_of(need.duration.value_or(kUnknownDuration),
                                               has_key(entry.second, need.key_digest));
  if (need.waited >= delay && !has_stalled_here) return true;
  const int doubt = doubt_about(entry, need);
  return std::ranges::none_of(workers_, [&](const Entry& other) {
    return other.second.vitals.handicap() < handicap && can_run(other.second, need, lease_now) &&
           doubt_about(other, need) <= doubt;
  });
}

bool Workers::has_substitute(const Need& need, LeaseTime lease_now) const {
  return std::ranges::any_of(workers_, [&](const Entry& other) {
    return other.first != need.previous_worker && !other.second.vitals.hangs() &&
           can_run(other.second, need, lease_now);
  });
}

bool Workers::is_due_for_probe(const KnownWorker& worker, LeaseTime lease_now) const {
  const std::optional<base::Duration> interval = worker.vitals.probe_interval();
  if (!interval || worker.used > 0 || lease_now - worker.claimed_at < *interval) return false;
  return claims_ - std::max(last_probe_, worker.claim_number) >=
         (interval->count() == 0 ? kTasksBetweenUrgentProbes : kTasksBetweenProbes);
}

// Chooses the worker that has been without a task for the longest time.
const WorkerId* Workers::choose_for_probe(const Need& need, const Reserved& reserved,
                                          LeaseTime lease_now) const {
  const Entry* best = nullptr;
  for (const WorkerId& id : to_probe_) {
    const auto found = workers_.find(id);
    if (found == workers_.end()) continue;
    const KnownWorker& worker = found->second;
    if (!is_due_for_probe(worker, lease_now) || reserved.contains(&worker)) continue;
    if (!can_run(worker, need, lease_now)) continue;
    if (need.memory_bytes > kMaxProbeLoadBytes && !has_key(worker, need.key_digest)) continue;
    if (best == nullptr || worker.claim_number < best->second.claim_number) best = &*found;
  }
  return best == nullptr ? nullptr : &best->first;
}

// Ties go to the worker with the most free slots. The search stops at an ideal worker.
const WorkerId* Workers::choose(const Need& need, const Reserved& reserved,
                                LeaseTime lease_now) const {
  if (need.may_probe) {
    if (const WorkerId* probed = choose_for_probe(need, reserved, lease_now)) return probed;
  }
  using Rank = std::tuple<bool, int, bool, bool, bool>;
  const Rank ideal(true, 0, true, !need.key_digest.empty(), true);
  const WorkerId* best = nullptr;
  Rank best_rank;
  for (const Entry* entry : with_free_slot_) {
    const auto& [id, worker] = *entry;
    if (!has_memory_for(worker, need)) continue;
    const Rank rank(id != need.previous_worker, -worker.vitals.handicap(),
                    need.passed_over == nullptr || id != *need.passed_over,
                    has_key(worker, need.key_digest), !worker.vitals.lags());
    if (best != nullptr && rank <= best_rank) continue;
    if (reserved.contains(&worker) || !can_run(worker, need, lease_now)) continue;
    if (!helps(*entry, need, lease_now)) continue;
    if (rank == ideal) return &id;
    best = &id;
    best_rank = rank;
  }
  return best;
}

bool Workers::takes_tasks_ahead(const KnownWorker& worker, LeaseTime lease_now) const {
  return lease_now <= *worker.short_tasks_until && worker.vitals.handicap() == 0 &&
         health(worker, lease_now) == Health::active;
}

// Slots are expected to become free in the order of their starts. Tasks that already wait at the
// worker take the first ones.
std::optional<LeaseTime> Workers::ahead_due_at(LeaseTime lease_now) const {
  std::optional<LeaseTime> first;
  for (const Entry* entry : with_room_ahead_) {
    const KnownWorker& worker = entry->second;
    if (!takes_tasks_ahead(worker, lease_now)) continue;
    const std::size_t waiting = worker.used - worker.slots;
    if (worker.starts.size() < worker.slots) return lease_now;
    const LeaseTime due = worker.starts[waiting] + worker.last_short_task -
                          std::max(worker.last_short_task / 4, kMinLeadOfClaim);
    if (due <= lease_now) return lease_now;
    first = std::min(due, first.value_or(due));
  }
  return first;
}

std::vector<const WorkerId*> Workers::with_room_ahead(LeaseTime lease_now) const {
  std::vector<const WorkerId*> ids;
  for (const Entry* entry : with_room_ahead_) {
    if (takes_tasks_ahead(entry->second, lease_now)) ids.push_back(&entry->first);
  }
  return ids;
}

// A task does not wait behind much longer ones, because its project is charged for that time.
const WorkerId* Workers::choose_ahead(const Need& need, bool may_wait,
                                      std::vector<const WorkerId*>& candidates,
                                      LeaseTime lease_now) const {
  for (const WorkerId* id : candidates) {
    const KnownWorker& worker = workers_.at(*id);
    if (may_wait && need.duration && worker.last_short_task <= 3 * *need.duration &&
        *id != need.previous_worker && !has_failed_on(need, *id) && has_memory_for(worker, need) &&
        can_run(worker, need, lease_now)) {
      return id;
    }
  }
  std::erase_if(candidates, [&](const WorkerId* id) {
    const Entry& entry = *workers_.find(*id);
    return can_run(entry.second, need, lease_now) && is_least_doubted(entry, need, lease_now);
  });
  return nullptr;
}

// Ties are broken by id, so that the choice does not change with the number of free slots.
void Workers::reserve(const Need& need, Reserved& reserved, LeaseTime lease_now,
                      const Reserved& spared) const {
  const Entry* best = nullptr;
  for (const Entry* entry : with_free_slot_) {
    if (spared.contains(&entry->second) || !can_run(entry->second, need, lease_now)) continue;
    if (!helps(*entry, need, lease_now)) continue;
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
  KnownWorker* worker = find(need.previous_worker);
  if (worker == nullptr || std::ranges::none_of(workers_, is_other)) return;
  std::erase_if(worker->avoided_until,
                [&](const auto& entry) { return entry.second <= lease_now; });
  worker->avoided_until[std::string(need.key_digest)] = lease_now + kAvoidDuration;
}

const WorkerId* Workers::choose_for_setup(const std::vector<WorkerId>& busy,
                                          LeaseTime lease_now) const {
  const WorkerId* best = nullptr;
  std::tuple<int, std::uint64_t, std::size_t> best_rank;
  for (const auto& [id, worker] : workers_) {
    if (health(worker, lease_now) != Health::active) continue;
    if (std::ranges::find(busy, id) != busy.end() || worker.used_bytes >= kAllMemory) continue;
    const std::tuple rank(-worker.vitals.handicap(), free_bytes_of(worker), free_slots_of(worker));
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

bool Workers::has_free_slot(LeaseTime lease_now) const {
  return std::ranges::any_of(with_free_slot_, [&](const Entry* entry) {
    return health(entry->second, lease_now) == Health::active;
  });
}

std::size_t Workers::free_slots(std::size_t max, LeaseTime lease_now) const {
  std::size_t free = 0;
  for (const Entry* entry : with_free_slot_) {
    if (health(entry->second, lease_now) == Health::active) free += free_slots_of(entry->second);
    if (free >= max) return max;
  }
  if (free == 0 && ahead_due_at(lease_now) != lease_now) return 0;
  for (const Entry* entry : with_room_ahead_) {
    if (takes_tasks_ahead(entry->second, lease_now)) free += room_ahead_of(entry->second);
    if (free >= max) return max;
  }
  return free;
}

}  // namespace zkp::cluster::coordinator::scheduler
