
#include "cluster/coordinator/scheduler/scheduler.h"

// The part of Scheduler that assigns tasks ahead. A worker whose short tasks follow each other gets
// a few tasks beyond its slots, so that a slot begins its next one without waiting for a claim. The
// leader takes such a task back if it waits longer than expected.
namespace zkp::cluster::coordinator::scheduler {
namespace {

// A task that waits at a worker is late once it has waited this much longer than expected.
constexpr base::Duration kQueueTolerance = std::chrono::milliseconds(250);
// After this time it is recalled even if no slot is free, because the next free one may be elsewhere.
constexpr base::Duration kMaxQueueTime = std::chrono::seconds(3);
// Larger inputs would delay the messages to the worker, and be sent in vain after a recall.
constexpr std::uint64_t kMaxInputBytesAhead = 1 << 20;

}  // namespace

// Visits the tasks in the order in which they get free slots. If a task could run on a worker but
// cannot wait there, no later task may wait there either, or that worker would never have a free slot.
const Queues::Queue* Scheduler::assign_one_ahead() {
  std::vector<const WorkerId*> candidates = workers_.with_room_ahead(lease_now_);
  if (candidates.empty()) return nullptr;
  const std::vector<ProjectId> order = fair_queuing_.order();
  for (std::size_t place = 0; place < order.size(); ++place) {
    if (fair_queuing_.is_at_limit(order[place])) continue;
    for (Queues::Queue* queue : queues_.sorted_queues(order[place])) {
      const task::QueuedTask& first = queue->head.front();
      const Need need = need_of(first);
      // The last task takes the first free slot. A quota of slots is not spent on waiting.
      const bool may_wait =
          (queue->head.size() > 1 || queue->has_more) && first.allowance.max_slots == 0 &&
          first.task.input_bytes <= kMaxInputBytesAhead && has_room_for_inputs(first.task);
      const WorkerId* worker = workers_.choose_ahead(need, may_wait, candidates, lease_now_);
      if (worker != nullptr) {
        fair_queuing_.serve(order, place);
        claim(first, *worker);
        queue->head.pop_front();
        return queue;
      }
      if (candidates.empty()) return nullptr;
    }
  }
  return nullptr;
}

void Scheduler::recall_late_attempts() {
  for (auto& [task, flight] : flights_) {
    if (flight.phase != Phase::assigned || !flight.is_queued || flight.is_recalled) continue;
    const KnownWorker* worker = workers_.find(flight.worker);
    if (worker == nullptr || !worker->connected) continue;
    const base::Duration waited = lease_now_ - flight.slot_since;
    if (waited <= worker->last_short_task + kQueueTolerance) continue;
    const WorkerId* other = workers_.choose(need_of(flight), {worker}, lease_now_);
    if (other == nullptr && waited <= kMaxQueueTime) continue;
    workers_.end_short_tasks(flight.worker);
    flight.is_recalled = true;
    emit(SendRecall{flight.worker, flight.ref});
  }
}

void Scheduler::handle(AttemptReturned& event) {
  workers_.heard(event.worker, lease_now_, now_);
  if (Flight* flight = find_at_worker(event.ref, event.worker)) release(*flight, now_);
}

}  // namespace zkp::cluster::coordinator::scheduler
