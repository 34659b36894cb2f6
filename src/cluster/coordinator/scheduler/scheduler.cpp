#include "cluster/coordinator/scheduler/scheduler.h"

#include <fmt/format.h>

namespace zkp::cluster::coordinator::scheduler {
namespace {

constexpr std::size_t kMaxOverdue = 256, kMaxRemoved = 512;  // The limits of one store call.
constexpr base::Duration kRemoveInterval = std::chrono::minutes(10);
// The pause between two batches of removals, for other store calls. It allows 5,000 tasks a second.
constexpr base::Duration kRemoveBatchPause = std::chrono::milliseconds(100);
// A poll of all queues only makes up for lost notifications, so it is rarer the more it costs.
constexpr base::Duration kPollPerQueue = std::chrono::milliseconds(20);
// A flow of new tasks causes a survey this often. No deadline is shorter than that.
constexpr base::Duration kSurveyOfNewTasks = std::chrono::seconds(1);
// Checking the invariants visits every attempt and worker. While there are few, it is done after
// each event, and otherwise less often, so that the cost per event does not grow with the cluster.
constexpr std::size_t kAlwaysChecked = 32, kCheckedPerEvent = 2;

}  // namespace

Scheduler::Scheduler(const Policy& options)
    : options_(options),
      random_(options.seed),
      workers_({.heartbeat = options.heartbeat,
                .lease = options.lease(),
                .max_workers = options.max_workers}),
      setups_({.lease = options.lease(),
               .delivery = options.delivery(0),
               .max_at_a_time = options.max_setups,
               .max_failures = options.max_setup_failures}) {}

Effects Scheduler::on(Event event, base::Time now) {
  ZKP_ASSERT(took_over_ != std::holds_alternative<TookOver>(event));
  pass_time(now);
  std::visit([this](auto& e) { handle(e); }, event);
  run_timers();
  schedule_work();
  const std::size_t checkable = flights_.size() + workers_.all().size();
  if (kAlwaysChecked + kCheckedPerEvent * ++events_unchecked_ >= checkable) {
    events_unchecked_ = 0;
    check_invariants();
  }
  return std::exchange(effects_, {});
}

base::Time Scheduler::next_tick() const {
  base::Time next = std::min({poll_at_, lease_check_at_, remove_at_});
  if (due_at_) next = std::min(next, *due_at_);
  if (survey_due_ && !surveying_) next = std::min(next, survey_not_before_);
  if (needs_read() && read_not_before_ > now_) next = std::min(next, read_not_before_);
  if (const auto due = workers_.ahead_due_at(lease_now_); due && *due > lease_now_)
    next = std::min(next, now_ + (*due - lease_now_));
  return next;
}

std::vector<WorkerView> Scheduler::workers() const {
  std::vector<WorkerView> views;
  for (const auto& [id, worker] : workers_.all()) {
    views.push_back({.id = id,
                     .health = workers_.health(worker, lease_now_),
                     .draining = worker.draining,
                     .version = worker.version,
                     .kernels = worker.kernels,
                     .slots = worker.slots,
                     .used = std::min(worker.used, worker.slots),
                     .memory_bytes = worker.memory_bytes,
                     .proof_systems = worker.proof_systems,
                     .loaded_keys = worker.keys_in_memory > 0 ? worker.keys_in_memory
                                                              : worker.loaded_keys.size(),
                     .last_heard = worker.last_heard,
                     .condition = worker.vitals.condition(),
                     .relative_speed = worker.vitals.relative_speed(),
                     .disk_delay = worker.vitals.disk_delay(),
                     .counts = worker.counts,
                     .faults = worker.vitals.reliability().faults()});
  }
  return views;
}

bool Scheduler::hears(const WorkerId& worker) const {
  const auto found = workers_.all().find(worker);
  return found != workers_.all().end() && workers_.is_heard(found->second, lease_now_);
}

// Ticks come at least every half heartbeat. If more than a heartbeat passes between two events,
// this process was paused or the clock jumped. Workers are not to blame, so leases do not count
// that time. If the clock was set back, everything becomes due, so that no timer waits for the old
// time to return.
void Scheduler::pass_time(base::Time now) {
  const base::Duration passed = std::clamp(now - now_, base::Duration(0), options_.heartbeat);
  if (took_over_) lease_now_ += passed;
  fair_queuing_.charge(passed);
  if (now < now_) {
    poll_at_ = lease_check_at_ = remove_at_ = survey_not_before_ = read_not_before_ = now;
    for (base::Time* past : {&read_at_, &all_read_at_, &survey_began_at_, &surveyed_at_})
      *past = std::min(*past, now);
    compare_at_ = std::min(compare_at_, now + options_.compare);
    due_at_.reset();
  }
  now_ = now;
}

void Scheduler::run_timers() {
  if (now_ >= lease_check_at_) {
    expire_leases();
    review_workers();
    recall_late_attempts();
    if (has_unsurveyed_tasks_) survey_due_ = true;
    lease_check_at_ = now_ + options_.between_lease_checks();
  }
  if (due_at_ && now_ >= *due_at_) {
    due_at_.reset();
    queues_outdated_ = survey_due_ = true;
    fail_overdue();
  }
  if (now_ >= poll_at_) {
    poll_at_ = now_ + options_.poll;
    counters_.poll_cycles += 1;
    survey_due_ = count_due_ = true;
    if (now_ - all_read_at_ >= kPollPerQueue * queues_.count() ||
        queues_.count() <= options_.few_queues)
      queues_outdated_ = true;
    fail_overdue();
  }
  if (now_ >= compare_at_ && !compared_) compare();
  if (now_ >= remove_at_) {
    remove_at_ = now_ + kRemoveInterval;
    if (!removing_) emit(RemoveFinished{options_.retention, kMaxRemoved});
    removing_ = true;
  }
}

void Scheduler::expire_leases() {
  for (const WorkerId& worker : workers_.expire(lease_now_)) {
    // Without slots, it has never connected to this leader, and the earlier one may have counted its absence.
    const KnownWorker& known = *workers_.find(worker);
    if (known.slots > 0 || !known.vitals.reliability().is_unreliable()) note_fault(worker);
    lose_worker(worker);
  }
  std::vector<AttemptRef> expired;
  for (const auto& [task, flight] : flights_) {
    if (is_sent(flight.phase) && flight.lease_until < lease_now_) expired.push_back(flight.ref);
  }
  for (const AttemptRef& ref : expired) {
    Flight& flight = *find(ref);
    send_if_connected(flight.worker, SendCancel{flight.worker, ref});
    lose(flight, !hears(flight.worker));
  }
  setups_.expire(lease_now_, effects_);
}

void Scheduler::review_workers() {
  timings_.expire(lease_now_);
  for (const WorkerId& id : workers_.review(lease_now_)) {
    emit(ConditionChanged{id, workers_.find(id)->vitals.condition()});
  }
}

void Scheduler::fail_overdue() {
  if (failing_overdue_) return;
  failing_overdue_ = true;
  emit(FailOverdue{kMaxOverdue});
}

void Scheduler::compare() {
  compare_at_ = now_ + options_.compare;
  compared_.emplace();
  dropped_since_compare_.clear();
  for (const auto& [task, flight] : flights_) {
    if (is_sent(flight.phase)) compared_->insert(flight.ref);
  }
  emit(ListInFlight{});
}

// --- the store's answers -------------------------------------------------------------------------

void Scheduler::handle(TookOver& event) {
  took_over_ = true;
  compare_at_ = now_ + options_.compare;
  for (const TaskInFlight& entry : event.in_flight) {
    const task::Task& task = entry.task;
    Flight& flight = flights_[task.id] = flight_of(entry);
    if (task.worker.value.empty()) {  // Old databases have claims that no worker got.
      release(flight, now_);
      continue;
    }
    flight.worker = task.worker;
    set_phase(flight, task.status == task::Status::running ? Phase::running : Phase::assigned);
    flight.lease_until = lease_now_ + options_.lease();
  }
  workers_.restore(event.workers, lease_now_, now_);
  setups_.set_wanted(event.wanted, lease_now_ + options_.heartbeat, effects_);
}

// Reconciles the flights with the store. An attempt that only the scheduler has was ended
// elsewhere. One that only the store has (perhaps from a backup) has no worker, so it is released.
// If the list is outdated, the store ignores the release.
void Scheduler::handle(InFlightListed& event) {
  std::set<AttemptRef> missing = *std::exchange(compared_, {});
  for (const task::Task& task : event.in_flight) missing.erase(latest_attempt(task));
  for (const AttemptRef& ref : missing) {
    const Flight* flight = find(ref);
    if (flight == nullptr || !is_sent(flight->phase)) continue;
    withdraw(ref.task);
    queues_outdated_ = true;
  }
  for (const task::Task& task : event.in_flight) {
    if (dropped_since_compare_.contains(task.id)) continue;
    const auto [entry, is_new] = flights_.try_emplace(task.id, flight_of({.task = task}));
    if (is_new) release(entry->second, now_);
  }
}

void Scheduler::handle(ListFailed&) { compared_.reset(); }

void Scheduler::handle(AttemptClosed& event) {
  if (const Flight* flight = find(event.ref); flight && flight->phase == Phase::ending) {
    note_change({.names = {flight->project}});
    drop(event.ref.task);
  } else {
    queues_outdated_ = true;
  }
  survey_due_ = true;
  if (const auto owed = acks_owed_.extract(event.ref)) {
    send_if_connected(owed.mapped(), SendAck{owed.mapped(), event.ref});
  }
}

void Scheduler::handle(ProofVerified& event) {
  using Verdict = ProofVerified::Verdict;
  if (const auto found = verifying_.find(event.worker); found != verifying_.end()) {
    found->second.erase(event.ref);
    if (found->second.empty()) verifying_.erase(found);
  }
  send_if_connected(event.worker, SendAck{event.worker, event.ref});
  Flight* flight = find(event.ref);
  const bool is_current =
      flight != nullptr && flight->phase == Phase::verifying && flight->worker == event.worker;
  switch (event.verdict) {
    case Verdict::completed:
      if (KnownWorker* worker = workers_.find(event.worker)) {
        worker->counts.completed += 1;
        worker->vitals.reliability().note_proof();
      }
      if (flight != nullptr) {
        workers_.note_key(event.worker, flight->key_digest);
        blame_for_failures(*flight, event.worker);
      }
      withdraw(event.ref.task);
      return;
    case Verdict::superseded:
      withdraw(event.ref.task);
      return;
    case Verdict::rejected:
      quarantine(event.worker, event.reason);
      if (is_current) {
        end_with_failure(*flight, {task::FailureCode::internal,
                                   "a worker's proof was not accepted: " + event.reason});
      }
      return;
    case Verdict::ignored:
      if (is_current) release(*flight, now_);
      return;
    case Verdict::unusable:
      if (is_current) fail(*flight, {task::FailureCode::internal, event.reason});
      return;
  }
}

void Scheduler::handle(Surveyed& event) {
  surveying_ = false;
  if (!event.ok) {
    survey_outdated_ = false;
    return;  // The next poll asks again.
  }
  due_at_ = event.next_due;
  surveyed_at_ = survey_began_at_;
  if (event.pending_count) {
    counters_.queue_depth = *event.pending_count;
    counters_.oldest_pending_age =
        std::max(now_ - event.oldest_pending.value_or(now_), base::Duration(0));
  }
  if (std::exchange(survey_outdated_, false)) {
    survey_due_ = true;
  } else {
    setups_.set_wanted(event.wanted, lease_now_, effects_);
  }
}

void Scheduler::handle(OverdueFailed& event) {
  failing_overdue_ = false;
  for (const TaskId& task : event.tasks) withdraw(task);
  if (event.tasks.size() >= kMaxOverdue) fail_overdue();
}

void Scheduler::handle(SetupChecked& event) {
  if (!event.problem.empty() && !event.is_missing) {
    quarantine(event.worker, fmt::format("its key for {} is not accepted: {}",
                                         event.circuit.to_string(), event.problem));
  }
  if (!setups_.on_checked(event, effects_)) return;
  survey_outdated_ = surveying_;
  queues_outdated_ = true;
}

void Scheduler::handle(CircuitFailed& event) {
  setups_.on_circuit_failed(event);
  survey_outdated_ = surveying_;
}

void Scheduler::handle(FinishedRemoved& event) {
  removing_ = false;
  if (event.count >= kMaxRemoved) remove_at_ = now_ + kRemoveBatchPause;
}

void Scheduler::handle(TaskSubmitted& event) {
  note_change({.of_tasks = {event.task}});
  has_unsurveyed_tasks_ = true;
  if (now_ - survey_began_at_ >= kSurveyOfNewTasks) survey_due_ = true;
}

void Scheduler::handle(TaskEnded& event) {
  cancel_strays(event.task);
  const auto found = flights_.find(event.task);
  if (found != flights_.end() && !is_ending(found->second.phase)) withdraw(event.task);
}

void Scheduler::handle(CircuitChanged&) { queues_outdated_ = survey_due_ = true; }

}  // namespace zkp::cluster::coordinator::scheduler
