#include <unordered_map>

#include "cluster/coordinator/scheduler/scheduler.h"

// Asserts the scheduler's invariants. The numbers in parentheses refer to the list in scheduler.h.
namespace zkp::cluster::coordinator::scheduler {

void Scheduler::check_invariants() const {
  std::uint64_t input_bytes = 0;
  std::size_t open_claims = 0, open_proofs = 0;
  struct Use {
    std::size_t attempts = 0;
    std::uint64_t bytes = 0;
  };
  std::unordered_map<std::string_view, Use> used;
  for (const auto& [task, flight] : flights_) {
    ZKP_ASSERT(flight.ref.task == task);  // (1)
    check_invariants_of(flight);
    if (sends_inputs(flight.phase)) input_bytes += flight.input_bytes;
    if (is_being_claimed(flight.phase)) open_claims += 1;
    if (flight.phase == Phase::verifying) open_proofs += 1;
    if (!occupies_slot(flight.phase)) continue;
    Use& use = used[flight.worker.value];
    use.attempts += 1;
    use.bytes += flight.memory_bytes();
  }
  for (const auto& [id, stray] : strays_) {
    ZKP_ASSERT(workers_.all().at(id.second).alive);  // (4)
    if (!stray.holds_slot) continue;
    Use& use = used[id.second.value];
    use.attempts += 1;
    use.bytes += stray.memory_bytes;
  }
  for (const auto& [id, worker] : workers_.all()) {
    const auto found = used.find(id.value);
    const Use use = found == used.end() ? Use{} : found->second;
    if (worker.connected)
      ZKP_ASSERT(worker.used == use.attempts && worker.used_bytes == use.bytes);  // (3)
    if (!worker.alive) ZKP_ASSERT(use.attempts == 0);                             // (4)
  }
  workers_.check_invariants();
  ZKP_ASSERT(input_bytes == input_bytes_);  // (7)
  ZKP_ASSERT(open_claims == open_claims_ && open_proofs == open_proofs_);
  if (needs_read() && !reading_ && now_ >= read_not_before_) {
    ZKP_ASSERT(workers_.free_slots(1, lease_now_) == 0);  // (8)
  }
  ZKP_ASSERT(next_tick() > now_ && next_tick() <= now_ + options_.between_lease_checks());  // (9)
}

void Scheduler::check_invariants_of(const Flight& flight) const {
  switch (flight.phase) {
    case Phase::given_up:
    case Phase::claiming:
      ZKP_ASSERT(!flight.worker.value.empty());  // (2)
      return;
    case Phase::assigned:
    case Phase::running:
      ZKP_ASSERT(!flight.worker.value.empty());                                        // (2)
      ZKP_ASSERT(lease_now_ <= flight.lease_until + options_.between_lease_checks());  // (5)
      return;
    case Phase::verifying: {
      const auto found = verifying_.find(flight.worker);
      ZKP_ASSERT(found != verifying_.end() && found->second.contains(flight.ref));  // (6)
      return;
    }
    case Phase::ending:
      return;
  }
}

}  // namespace zkp::cluster::coordinator::scheduler
