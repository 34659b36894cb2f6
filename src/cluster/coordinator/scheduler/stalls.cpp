#include <algorithm>

#include <fmt/format.h>

#include "cluster/coordinator/scheduler/scheduler.h"

// The part of Scheduler that deals with attempts that make no progress, or that do not stop.
//
// A stalled attempt is not cancelled. Its task gets a second attempt on another worker, and the
// first proof wins. An attempt that only seems to stall therefore loses none of its work.
namespace zkp::cluster::coordinator::scheduler {
namespace {

// Writing a key to disk shows no progress, so each 50 MB that a proof needs allow another second.
constexpr std::uint64_t kKeyBytesPerStallMs = 50'000;
// A stalled attempt is cancelled after this time without progress, in case its task has ended.
constexpr base::Duration kMaxStrayIdle = std::chrono::minutes(30);
// An overtaken attempt goes on until it makes progress, but at most for this time. Otherwise a slow
// download would never end, and each further task for that worker would stall in the same way.
constexpr base::Duration kMaxOvertakenIdle = std::chrono::minutes(2);
// An attempt that has not stopped this many leases after its cancellation is stalled too.
constexpr int kLeasesToStop = 5;

base::Duration idle_time_of(const Heartbeat& heartbeat, const AttemptRef& ref) {
  const auto found = heartbeat.idle.find(ref);
  return found == heartbeat.idle.end() ? base::Duration(0) : found->second;
}

}  // namespace

void Scheduler::check_progress(const Heartbeat& event) {
  KnownWorker* worker = workers_.find(event.worker);
  if (worker == nullptr || !worker->connected) return;
  bool has_stalled_attempt = check_strays(event);
  for (const auto& [ref, idle] : event.idle) {
    Flight* flight = find_at_worker(ref, event.worker);
    if (flight == nullptr || idle < stall_time_of(*flight)) continue;
    has_stalled_attempt = true;
    if (!std::exchange(flight->has_stalled, true)) worker->counts.stalled += 1;
    if (workers_.has_substitute(need_of(*flight), lease_now_)) move_stalled(*flight, idle);
  }
  const bool has_stalled_setup = setups_.check_progress(event, workers_, lease_now_);
  worker->vitals.note_heartbeat({has_stalled_attempt, has_stalled_setup, event.disk_delay},
                                lease_now_);
}

// Each stalled attempt of the task quadruples the time, because the task itself may be the cause,
// and would then occupy one worker after the other.
base::Duration Scheduler::stall_time_of(const Flight& flight) const {
  base::Duration time =
      options_.lease() + base::Duration(flight.key_memory_bytes / kKeyBytesPerStallMs);
  for (auto stray = strays_.lower_bound({{flight.ref.task, {}}, {}});
       stray != strays_.end() && stray->first.first.task == flight.ref.task; ++stray) {
    if (stray->second.is_wanted) time = std::min(4 * time, kMaxStrayIdle);
  }
  return time;
}

// The attempt ends as declined, which is no failure of the task, and is left out of its usage.
void Scheduler::move_stalled(Flight& flight, base::Duration idle) {
  const Stray stray{.is_wanted = true,
                    .holds_slot = true,
                    .memory_bytes = flight.key_memory_bytes,
                    .stall_time = stall_time_of(flight)};
  release(flight, now_,
          task::Failure{task::FailureCode::declined,
                        fmt::format("{} has made no progress for {} s", flight.worker.value,
                                    idle / std::chrono::seconds(1))});
  if (strays_.emplace(std::pair(flight.ref, flight.worker), stray).second) {
    workers_.take_slot(flight.worker, stray.memory_bytes);
  }
}

// A cancelled attempt usually stops at once, so its slot counts as free until a second heartbeat
// lists it, or one says that it makes no progress. Returns whether a stray of the worker is stalled.
bool Scheduler::check_strays(const Heartbeat& event) {
  std::set<AttemptRef> listed;
  const std::size_t slots = workers_.find(event.worker)->slots;
  for (const Progress& progress : event.progress) {
    if (find_at_worker(progress.ref, event.worker) != nullptr) continue;
    const auto known = strays_.find({progress.ref, event.worker});
    if (known == strays_.end() || !known->second.is_wanted) {
      const Flight* other = find(progress.ref);
      if (other != nullptr && other->worker == event.worker) continue;  // Its end is under way.
      emit(SendCancel{event.worker, progress.ref});
    }
    if (known != strays_.end() || listed.size() < slots) listed.insert(progress.ref);
  }
  keep_strays(event.worker, listed);
  bool has_stalled = false;
  for (const AttemptRef& ref : listed) {
    const Stray cancelled{.cancelled_at = lease_now_, .stall_time = options_.lease()};
    Stray& stray = strays_.try_emplace({ref, event.worker}, cancelled).first->second;
    const base::Duration idle = idle_time_of(event, ref);
    if (stray.is_overtaken ? idle < stray.stall_time || idle > kMaxOvertakenIdle
                           : idle > kMaxStrayIdle) {
      cancel_stray(ref, event.worker, stray);
    }
    const base::Duration stopping =
        stray.is_wanted ? base::Duration(0) : lease_now_ - stray.cancelled_at;
    if (!stray.holds_slot && std::max(idle, stopping) > options_.heartbeat / 2) {
      stray.holds_slot = true;
      workers_.take_slot(event.worker, stray.memory_bytes);
    }
    has_stalled =
        has_stalled || idle >= stray.stall_time || stopping > kLeasesToStop * options_.lease();
  }
  return has_stalled;
}

void Scheduler::keep_strays(const WorkerId& worker, const std::set<AttemptRef>& kept) {
  std::vector<AttemptRef> ended;
  for (const auto& [id, stray] : strays_) {
    if (id.second == worker && !kept.contains(id.first)) ended.push_back(id.first);
  }
  for (const AttemptRef& ref : ended) forget_stray(ref, worker);
}

void Scheduler::forget_stray(const AttemptRef& ref, const WorkerId& worker) {
  const auto stray = strays_.extract({ref, worker});
  if (stray && stray.mapped().holds_slot) workers_.free_slot(worker, stray.mapped().memory_bytes);
}

void Scheduler::cancel_strays(const TaskId& task) {
  const auto flight = flights_.find(task);
  const bool has_proof = flight != flights_.end() && flight->second.phase == Phase::verifying;
  for (auto stray = strays_.lower_bound({{task, {}}, {}});
       stray != strays_.end() && stray->first.first.task == task; ++stray) {
    if (has_proof) stray->second.is_overtaken = true;
    if (!stray->second.is_overtaken)
      cancel_stray(stray->first.first, stray->first.second, stray->second);
  }
}

void Scheduler::cancel_stray(const AttemptRef& ref, const WorkerId& worker, Stray& stray) {
  if (!std::exchange(stray.is_wanted, false)) return;
  stray.cancelled_at = lease_now_;
  send_if_connected(worker, SendCancel{worker, ref});
}

}  // namespace zkp::cluster::coordinator::scheduler
