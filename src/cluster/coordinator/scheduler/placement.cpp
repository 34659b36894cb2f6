#include <algorithm>

#include "cluster/coordinator/scheduler/scheduler.h"

// The part of Scheduler that chooses tasks for free slots and claims them. A task is claimed only
// for a worker that can start it now or soon (ahead.cpp), so all other tasks stay pending in the store.
namespace zkp::cluster::coordinator::scheduler {
namespace {

// The bounds on the number of new tasks that are read from each queue.
constexpr std::size_t kMinRead = 4, kMaxRead = 32;
// If there are few queues, more than kMaxRead tasks are read from each, up to this total.
constexpr std::size_t kMaxReadOfFewQueues = 256;
// While more claims than this are open, the next read waits: it would mostly find their tasks.
constexpr std::size_t kFewClaims = 32;
// While this many proofs await verification, workers outrun the leader and get no tasks.
constexpr std::size_t kMaxOpenProofs = 1024;
// After more changes than this, all projects are read.
constexpr std::size_t kMaxChanges = 4096;
constexpr base::Duration kReadRetryDelay = std::chrono::milliseconds(500);
// The minimum time between two Survey effects.
constexpr base::Duration kSurveyInterval = std::chrono::milliseconds(100);
// A task whose deadline is nearer than this is not used to probe a worker.
constexpr base::Duration kMinTimeForProbe = std::chrono::minutes(1);

}  // namespace

void Scheduler::schedule_work() {
  if (!reading_ && !needs_read()) fill_slots();
  setups_.place(workers_, lease_now_, effects_);
  read_queues();
  survey();
}

void Scheduler::note_change(const task::SomeProjects& projects) {
  if (queues_.count() <= options_.few_queues || changed_.size() >= kMaxChanges) {
    queues_outdated_ = true;
    return;
  }
  changed_.names.insert(projects.names.begin(), projects.names.end());
  changed_.of_tasks.insert(changed_.of_tasks.end(), projects.of_tasks.begin(),
                           projects.of_tasks.end());
}

void Scheduler::read_queues() {
  if (!needs_read() || reading_ || now_ < read_not_before_) return;
  if (open_claims_ > kFewClaims && now_ < read_at_ + kReadRetryDelay) {
    read_not_before_ = read_at_ + kReadRetryDelay;
    return;
  }
  const std::size_t max =
      std::max(kMaxRead, kMaxReadOfFewQueues / std::max<std::size_t>(queues_.count(), 1));
  const std::size_t free = workers_.free_slots(max, lease_now_);
  if (free == 0) return;
  // Reads extra tasks, because those being claimed or released may be pending in the store too,
  // where they would hide the tasks behind them. So would those that wait for another worker.
  const auto unsettled = std::ranges::count_if(flights_, [](const auto& entry) {
    return is_being_claimed(entry.second.phase) || entry.second.phase == Phase::ending;
  });
  last_read_ = {.limit = std::max(free, kMinRead) + static_cast<std::size_t>(unsettled) +
                         std::min(queues_.set_aside(), kMaxReadOfFewQueues),
                .abilities = workers_.abilities(lease_now_),
                .only = std::exchange(changed_, {})};
  if (std::exchange(queues_outdated_, false)) {
    last_read_.only.reset();
    all_read_at_ = now_;
  }
  read_at_ = now_;
  reading_ = true;
  emit(last_read_);
}

// Uses the answer even if it is already outdated, because under load it always is.
void Scheduler::handle(QueuesRead& event) {
  reading_ = false;
  if (!event.heads) {
    queues_outdated_ = true;
    read_not_before_ = now_ + kReadRetryDelay;
    return;
  }
  if (!last_read_.only) setups_.note_projects(*event.heads);
  queues_.replace(*std::move(event.heads), last_read_,
                  [this](const TaskId& task) { return flights_.contains(task); });
  fair_queuing_.set_waiting(queues_.projects());
  fill_slots();
}

// Tasks ahead are chosen as late as possible, unless they can share the transaction of another claim.
void Scheduler::fill_slots() {
  bool may_assign_ahead = workers_.ahead_due_at(lease_now_) == lease_now_;
  while (const Queues::Queue* queue = fill_one_slot(may_assign_ahead)) {
    may_assign_ahead = true;
    const bool lacks_tasks = queue->head.empty() && queue->has_more;
    if (lacks_tasks || queue->is_partial) note_change({.names = {queue->project}});
    if (lacks_tasks) return;  // The next slot may belong to a task that was not read.
  }
}

// Returns the queue of the task that got a slot, or null.
const Queues::Queue* Scheduler::fill_one_slot(bool may_assign_ahead) {
  if (open_proofs_ >= kMaxOpenProofs) return nullptr;
  if (!workers_.has_free_slot(lease_now_)) return may_assign_ahead ? assign_one_ahead() : nullptr;
  Workers::Reserved reserved;
  const std::vector<ProjectId> order = fair_queuing_.order();
  for (std::size_t place = 0; place < order.size(); ++place) {
    if (fair_queuing_.is_at_limit(order[place])) continue;
    for (Queues::Queue* queue : queues_.sorted_queues(order[place])) {
      const task::QueuedTask& first = queue->head.front();
      if (!has_room_for_inputs(first.task)) continue;
      const Need need = need_of(first);
      if (const WorkerId* worker = choose_or_reserve(need, reserved)) {
        fair_queuing_.serve(order, place);
        claim(first, *worker);
        queue->head.pop_front();
        return queue;
      }
    }
  }
  fair_queuing_.serve_nobody(order);
  return may_assign_ahead ? assign_one_ahead() : nullptr;
}

Need Scheduler::need_of(const task::QueuedTask& queued) const {
  const task::Task& task = queued.task;
  const TaskKind kind = kind_of(task, queued.key_digest);
  const bool may_lose_time =
      task.attempt.value == 0 && (!task.deadline_at || *task.deadline_at - now_ > kMinTimeForProbe);
  return {.proof_system = queued.proof_system,
          .memory_bytes = queued.memory_bytes,
          .memory_floor_bytes = task.memory_floor_bytes,
          .key_digest = queued.key_digest,
          .previous_worker = task.worker,
          .extra_memory_bytes = extra_memory_bytes_of(task),
          .duration = timings_.duration(kind),
          .waited = std::max(now_ - task.not_before, base::Duration(0)),
          .passed_over = timings_.sole_worker(kind, queued.memory_bytes),
          .may_probe = may_lose_time,
          .failed_on = task.failed_on,
          .must_move = task::must_move(task)};
}

// If no worker has room now, reserves one so that later tasks do not take it. A task that must run
// alone neither joins a worker that runs a setup nor waits for that worker.
const WorkerId* Scheduler::choose_or_reserve(const Need& need, Workers::Reserved& reserved) {
  Workers::Reserved with_setup;
  if (need.extra_memory_bytes >= kAllMemory) {
    for (const WorkerId& busy : setups_.busy_workers()) with_setup.insert(workers_.find(busy));
  }
  Workers::Reserved avoided = with_setup;
  if (!with_setup.empty()) avoided.insert(reserved.begin(), reserved.end());
  const WorkerId* const worker =
      workers_.choose(need, with_setup.empty() ? reserved : avoided, lease_now_);
  if (worker == nullptr) workers_.reserve(need, reserved, lease_now_, with_setup);
  return worker;
}

// Small inputs never wait for large ones, which can take minutes on a slow link.
bool Scheduler::has_room_for_inputs(const task::Task& task) const {
  return input_bytes_ == 0 || task.input_bytes <= options_.max_input_bytes / 100 ||
         input_bytes_ + task.input_bytes <= options_.max_input_bytes;
}

void Scheduler::claim(const task::QueuedTask& queued, const WorkerId& worker) {
  const auto [entry, is_new] = flights_.try_emplace(
      queued.task.id,
      flight_of({queued.task, queued.key_digest, queued.memory_bytes, queued.proof_system}));
  if (!is_new) return;  // A comparison with the store has found an attempt since the read.
  Flight& flight = entry->second;
  flight.ref.attempt = flight.ref.attempt.next();
  flight.worker = worker;
  set_phase(flight, Phase::claiming);
  flight.is_queued = workers_.find(worker)->used >= workers_.find(worker)->slots;
  workers_.note_claim(worker, timings_.duration(flight.kind), lease_now_);
  workers_.take_slot(worker, flight.memory_bytes());
  timings_.note_claim(flight.kind, worker);
  emit(Claim{flight.ref, worker, flight.project, queued.task.statement, queued.task.not_before,
             flight.input_bytes, queued.task.labels.contains(task::kTrialLabel)});
}

void Scheduler::handle(Claimed& event) {
  if (open_claims_ == kFewClaims + 1) read_not_before_ = now_;
  Flight& flight = flights_.at(event.ref.task);
  // The worker may have restarted with other proof systems in the meantime.
  const bool is_wanted = flight.phase == Phase::claiming && connected(flight.worker) &&
                         workers_.find(flight.worker)->proof_systems.contains(flight.proof_system);
  if (event.result == Claimed::Result::claimed && is_wanted) {
    set_phase(flight, Phase::assigned);
    flight.lease_until = lease_now_ + options_.delivery(input_bytes_);
    counters_.tasks_assigned += 1;
    note_sent(flight);
    emit(SendAssign{flight.worker, event.ref, std::move(event.instruction)});
    return;
  }
  set_phase(flight, Phase::ending);
  switch (event.result) {
    case Claimed::Result::claimed:
      release(flight, now_);
      return;
    case Claimed::Result::superseded:
      note_change({.names = {flight.project}});
      drop(event.ref.task);
      return;
    case Claimed::Result::unusable:
      fail(flight, std::move(event.failure));
      return;
  }
}

void Scheduler::survey() {
  if (!survey_due_ || surveying_ || now_ < survey_not_before_) return;
  survey_due_ = false;
  surveying_ = true;
  survey_not_before_ = now_ + kSurveyInterval;
  survey_began_at_ = now_;
  has_unsurveyed_tasks_ = false;
  // A read of all queues finds everything that is due by then, and outdated queues are about to be
  // read. What was due before the previous survey has had its timer.
  emit(Survey{.due_after = queues_outdated_ ? now_ : std::max(all_read_at_, surveyed_at_),
              .count_pending = std::exchange(count_due_, false)});
}

}  // namespace zkp::cluster::coordinator::scheduler
