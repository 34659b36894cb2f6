#include <algorithm>
#include <span>

#include "cluster/coordinator/scheduler/scheduler.h"

// The part of Scheduler that handles events from workers and operators.
namespace zkp::cluster::coordinator::scheduler {
namespace {

// With this many of a worker's proofs being verified, one more for an old attempt disconnects it.
constexpr std::size_t kMaxVerifying = 256;
// The leader does not learn which keys a worker evicts, so it relies only on the last few.
constexpr std::size_t kKeysSurelyLoaded = 4;

bool contains(const std::vector<AttemptRef>& refs, const AttemptRef& ref) {
  return std::ranges::find(refs, ref) != refs.end();
}

}  // namespace

// A worker whose lease has ended has its fault already, or has left on purpose. One without slots
// has not been connected to this leader.
void Scheduler::note_return(const WorkerJoined& event) {
  KnownWorker* worker = workers_.find(event.worker);
  if (worker == nullptr || !worker->alive || worker->slots == 0) return;
  if (worker->process_id != event.process_id) return note_fault(event.worker);
  worker->vitals.reliability().note_reconnection(lease_now_);
}

// Compares the worker's attempts with those that it should have. Attempts in both lists go on. The
// worker is told to stop the others that it runs, and those that it lost are released. An attempt
// that it has finished keeps its lease, because its result comes next.
void Scheduler::handle(WorkerJoined& event) {
  const WorkerId& id = event.worker;
  note_return(event);
  keep_strays(id, {event.running.begin(), event.running.end()});
  if (!workers_.join(event, lease_now_, now_)) {
    emit(Disconnect{id, "there are too many workers"});
    return;
  }
  emit(Welcome{id});
  if (workers_.find(id)->record.draining && !event.draining) emit(SendDrain{id});
  const std::vector<AttemptRef> attempts = attempts_at(id);
  for (const AttemptRef& ref : attempts) workers_.take_slot(id, find(ref)->memory_bytes());
  for (const auto& [stray_id, stray] : strays_) {
    if (stray_id.second == id && stray.holds_slot) workers_.take_slot(id, stray.memory_bytes);
  }
  for (const AttemptRef& ref : attempts) {
    Flight& flight = *find(ref);
    if (flight.phase == Phase::claiming) continue;
    flight.sent_at.reset();
    if (contains(event.queued, ref)) {
      flight.lease_until = lease_now_ + options_.lease();
      flight.is_queued = true;
      flight.is_recalled = false;
    } else if (contains(event.running, ref)) {
      flight.lease_until = lease_now_ + options_.lease();
      if (flight.phase == Phase::assigned) emit(RecordStart{ref});
      set_phase(flight, Phase::running);
    } else if (contains(event.finished, ref)) {
      flight.lease_until = lease_now_ + options_.lease();
    } else if (flight.phase == Phase::running) {
      lose(flight, true);  // The worker has restarted.
    } else {
      release(flight, now_);
    }
  }
  for (const AttemptRef& ref : event.running) {
    const auto stray = strays_.find({ref, id});
    const bool is_wanted = stray != strays_.end() && stray->second.is_wanted;
    if (!is_wanted && find_at_worker(ref, id) == nullptr) emit(SendCancel{id, ref});
  }
  // Keys of a quarantined worker are not trusted.
  std::vector<CircuitId>& setups = event.setups_running;
  if (workers_.health(*workers_.find(id), lease_now_) == Health::quarantined) {
    for (const CircuitId& circuit : setups) emit(SendCancelSetup{id, circuit});
    setups.clear();
  }
  setups_.on_joined(event, lease_now_, effects_);
  queues_outdated_ = true;
}

// Leases continue, so a worker whose connection broke can return to its attempts. A draining worker
// has left for good. If it connects again, it is treated as a new worker.
void Scheduler::handle(WorkerLeft& event) {
  KnownWorker* worker = workers_.find(event.worker);
  if (worker == nullptr || !worker->connected) return;
  worker->connected = false;
  if (!worker->draining) return;
  worker->record.draining = false;
  for (const AttemptRef& ref : attempts_at(event.worker)) release(*find(ref), now_);
  setups_.take_from(event.worker);
  lose_worker(event.worker);
}

void Scheduler::handle(WorkerDraining& event) {
  workers_.heard(event.worker, lease_now_, now_);
  if (KnownWorker* worker = workers_.find(event.worker)) worker->draining = true;
}

void Scheduler::handle(DrainRequested& event) {
  KnownWorker* worker = workers_.find(event.worker);
  if (worker == nullptr || !worker->alive) return;
  worker->draining = worker->record.draining = true;
  send_if_connected(event.worker, SendDrain{event.worker});
}

void Scheduler::handle(ReleaseRequested& event) {
  KnownWorker* worker = workers_.find(event.worker);
  if (worker == nullptr) return;
  worker->record.quarantined = false;
  worker->record.reason = "";
  worker->suspended_until = {};
  worker->suspensions = 0;
  worker->vitals.reliability() = {};
  queues_outdated_ = true;
}

void Scheduler::handle(Heartbeat& event) {
  workers_.heard(event.worker, lease_now_, now_);
  ReportProgress report;
  for (const Progress& progress : event.progress) {
    if (Flight* flight = find_at_worker(progress.ref, event.worker)) {
      flight->lease_until = lease_now_ + options_.lease();
      if (flight->phase == Phase::assigned) flight->is_queued = true;  // No start came before.
      const double fraction = std::clamp(progress.fraction, 0.0, 1.0);
      if (flight->phase != Phase::running || !(fraction > flight->fraction)) continue;
      flight->fraction = fraction;
      report.progress.push_back({progress.ref, fraction});
    }
  }
  if (!report.progress.empty()) emit(std::move(report));
  setups_.on_heartbeat(event, lease_now_, effects_);
  check_progress(event);
  if (KnownWorker* worker = workers_.find(event.worker))
    worker->keys_in_memory = event.keys_in_memory;
}

void Scheduler::handle(AttemptStarted& event) {
  workers_.heard(event.worker, lease_now_, now_);
  Flight* flight = find_at_worker(event.ref, event.worker);
  if (flight == nullptr) {
    if (find(event.ref) == nullptr)
      send_if_connected(event.worker, SendCancel{event.worker, event.ref});
    return;
  }
  flight->lease_until = lease_now_ + options_.lease();
  if (flight->phase == Phase::running) return;
  set_phase(*flight, Phase::running);
  emit(RecordStart{event.ref});
}

void Scheduler::note_sent(Flight& flight) {
  const KnownWorker& worker = *workers_.find(flight.worker);
  const std::span keys(worker.loaded_keys);
  const auto latest = keys.last(std::min(keys.size(), kKeysSurelyLoaded));
  flight.sent_at = lease_now_;
  flight.had_key = std::ranges::find(latest, flight.key_digest) != latest.end();
  flight.load = std::min(worker.used, worker.slots);
}

// Compares the attempt's time with other workers'. That is not fair while a setup shares the cores,
// or if the time for an upload cannot be told from that for the key.
void Scheduler::note_success(const Flight& flight, const std::optional<task::Stages>& stages) {
  KnownWorker* worker = workers_.find(flight.worker);
  if (worker == nullptr) return;
  worker->vitals.note_result(flight.key_digest);
  if (!stages || !flight.sent_at || (flight.has_upload && !flight.had_key)) return;
  if (std::ranges::count(setups_.busy_workers(), flight.worker) > 0) return;
  const Timings::Sample sample{
      .worker = flight.worker,
      .elapsed = lease_now_ - *flight.sent_at,
      .stages = *stages,
      .had_key = flight.had_key,
      .load = std::max(flight.load, std::min(worker->used, worker->slots))};
  if (const auto comparison = timings_.add(flight.kind, sample, lease_now_)) {
    worker->vitals.note_comparison(*comparison, lease_now_);
  }
  const auto in_slot =
      stages->key + stages->program + stages->witness + stages->proof + stages->verification;
  workers_.note_duration(flight.worker, std::chrono::ceil<base::Duration>(in_slot), lease_now_);
}

// Every proof is verified, even from an old attempt, because any valid proof completes its task.
void Scheduler::handle(AttemptSucceeded& event) {
  workers_.heard(event.worker, lease_now_, now_);
  if (strays_.contains({event.ref, event.worker})) {
    forget_stray(event.ref, event.worker);
    workers_.find(event.worker)->vitals.note_result("");
  }
  std::set<AttemptRef>& verifying = verifying_[event.worker];
  Flight* flight = find_at_worker(event.ref, event.worker);
  if (flight == nullptr && verifying.size() >= kMaxVerifying && !verifying.contains(event.ref)) {
    if (connected(event.worker)) {
      emit(Disconnect{event.worker, "it sends proofs faster than they can be checked"});
      WorkerLeft left{event.worker};
      handle(left);
    }
    return;
  }
  if (!verifying.insert(event.ref).second) return;
  if (flight != nullptr) {
    note_success(*flight, event.stages);
    set_phase(*flight, Phase::verifying);
  }
  emit(Verify{event.worker, event.ref, std::move(event.proof), event.stages});
}

void Scheduler::handle(AttemptFailed& event) {
  workers_.heard(event.worker, lease_now_, now_);
  forget_stray(event.ref, event.worker);
  if (Flight* flight = find_at_worker(event.ref, event.worker)) {
    KnownWorker* worker = workers_.find(event.worker);
    if (worker != nullptr && event.failure.code != task::FailureCode::declined) {
      worker->vitals.note_result(flight->key_digest);
    }
    acks_owed_[event.ref] = event.worker;
    end_with_failure(*flight, std::move(event.failure));
  } else if (!acks_owed_.contains(event.ref)) {
    send_if_connected(event.worker, SendAck{event.worker, event.ref});
  }
}

void Scheduler::handle(SetupSucceeded& event) {
  workers_.heard(event.worker, lease_now_, now_);
  setups_.on_succeeded(event, effects_);
}

void Scheduler::handle(SetupFailed& event) {
  workers_.heard(event.worker, lease_now_, now_);
  setups_.on_failed(event, effects_);
}

}  // namespace zkp::cluster::coordinator::scheduler
