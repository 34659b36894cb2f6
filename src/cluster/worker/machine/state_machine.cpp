#include "cluster/worker/machine/state_machine.h"

#include <algorithm>
#include <set>
#include <utility>

namespace zkp::cluster::worker::machine {
namespace {

// A shorter heartbeat interval from the leader is raised to this minimum.
constexpr base::Duration kMinHeartbeat = std::chrono::milliseconds(10);
// A result that is still unacknowledged after this time goes to disk with the next heartbeat.
constexpr base::Duration kStoreAfter = std::chrono::seconds(1);
// A worker that has its keys in memory writes nothing, so it would not notice that its disk hangs.
constexpr base::Duration kDiskProbeInterval = std::chrono::seconds(5);
// The worker calls itself stalled after this time. The leader is quicker, because it knows more.
constexpr base::Duration kStalledAfter = std::chrono::seconds(30);

}  // namespace

StateMachine::StateMachine(Profile options, std::map<AttemptRef, AttemptResult> results)
    : options_(std::move(options)) {
  ZKP_ASSERT(options_.slots > 0);
  for (auto& [ref, result] : results) {
    attempts_[ref] = {
        .phase = Phase::unacknowledged, .result = std::move(result), .is_stored = true};
  }
}

Effects StateMachine::on(Event event, Time now) {
  ZKP_ASSERT(now >= now_);
  now_ = now;
  std::visit([this](auto& e) { handle(e); }, event);
  use_disk();
  check_invariants();
  return std::exchange(effects_, {});
}

Time StateMachine::next_tick() const { return welcomed_ ? heartbeat_at_ : Time::max(); }

task::WorkerJoined StateMachine::hello(std::vector<std::string> loaded_keys) const {
  task::WorkerJoined hello{.worker = options_.id,
                           .version = options_.version,
                           .kernels = options_.kernels,
                           .slots = options_.slots,
                           .memory_bytes = options_.memory_bytes,
                           .proof_systems = options_.proof_systems,
                           .loaded_keys = std::move(loaded_keys),
                           .draining = draining_};
  hello.queued.assign(queue_.begin(), queue_.end());
  for (const auto& [ref, attempt] : attempts_) {
    (attempt.phase == Phase::unacknowledged ? hello.finished : hello.running).push_back(ref);
  }
  for (const Setup& setup : setups_) hello.setups_running.push_back(setup.circuit);
  return hello;
}

Summary StateMachine::summary() const {
  Time oldest = writing_since_.value_or(now_);
  if (!setups_.empty()) oldest = std::min(oldest, setup_advanced_at_);
  for (const auto& [ref, attempt] : attempts_) {
    if (attempt.has_slot()) oldest = std::min(oldest, attempt.since);
  }
  return {.welcomed = welcomed_,
          .term = term_,
          .draining = draining_,
          .slots_used = slots_used(),
          .unacknowledged = count(Phase::unacknowledged),
          .succeeded = succeeded_,
          .failed = failed_,
          .cancelled = cancelled_,
          .is_stalled = time_since(oldest) >= kStalledAfter};
}

// --- the leader -----------------------------------------------------------------------------

// The time without a leader is no stall, because downloads and uploads need one.
void StateMachine::handle(Welcomed& event) {
  welcomed_ = true;
  term_ = event.term;
  heartbeat_ = std::max(event.heartbeat, kMinHeartbeat);
  heartbeat_at_ = now_ + heartbeat_;
  setup_advanced_at_ = now_;
  probe_at_ = now_ + kDiskProbeInterval;
  for (auto& [ref, attempt] : attempts_) {
    if (attempt.has_slot()) attempt.since = now_;
    if (attempt.phase == Phase::unacknowledged) send_result(ref, *attempt.result);
  }
}

void StateMachine::handle(Disconnected& /*event*/) { welcomed_ = false; }

// A draining worker accepts assignments too, because the leader may not know of the drain yet.
void StateMachine::handle(Assigned& event) {
  const auto [place, is_new] = attempts_.try_emplace(event.ref);
  Attempt& attempt = place->second;
  if (is_new) {
    attempt.since = now_;
    queue_.push_back(event.ref);
    fill_slots();
  } else if (attempt.phase == Phase::stopping) {
    // A store that was restored from a backup has reused the attempt's number. Reporting a start
    // makes the leader use a normal lease instead of the long one for delivering inputs.
    send(task::AttemptStarted{options_.id, event.ref});
  } else if (attempt.result) {
    effects_.emplace_back(DiscardAttempt{event.ref});
    send_result(event.ref, *attempt.result);
  }
}

// A result stays until it is acknowledged. The leader that cancelled the attempt may end before the
// proof reaches it, and the next leader can use the proof.
void StateMachine::handle(Cancelled& event) {
  Attempt* attempt = find(event.ref);
  if (attempt == nullptr) return;
  if (attempt->phase == Phase::queued) {
    discard_queued(event.ref);
    ++cancelled_;
  } else if (attempt->phase == Phase::running) {
    attempt->phase = Phase::stopping;
    effects_.emplace_back(StopAttempt{event.ref});
  }
}

void StateMachine::handle(Recalled& event) {
  const Attempt* attempt = find(event.ref);
  if (attempt == nullptr || attempt->phase != Phase::queued) return;
  discard_queued(event.ref);
  send(task::AttemptReturned{options_.id, event.ref});
}

void StateMachine::handle(Acknowledged& event) {
  const Attempt* attempt = find(event.ref);
  if (attempt == nullptr || attempt->phase != Phase::unacknowledged) return;
  if (attempt->is_stored) effects_.emplace_back(RemoveResult{event.ref});
  attempts_.erase(event.ref);
}

void StateMachine::handle(DrainOrdered& /*event*/) {
  draining_ = true;
  send(task::WorkerDraining{options_.id});
}

// --- attempts -------------------------------------------------------------------------------

void StateMachine::fill_slots() {
  for (std::size_t used = slots_used(); used < options_.slots && !queue_.empty(); ++used) {
    const AttemptRef ref = queue_.front();
    queue_.pop_front();
    Attempt& attempt = attempts_.at(ref);
    attempt.phase = Phase::running;
    attempt.queued = std::chrono::floor<task::Stages::Duration>(now_ - attempt.since);
    attempt.since = now_;
    effects_.emplace_back(StartAttempt{ref});
    send(task::AttemptStarted{options_.id, ref});
  }
}

void StateMachine::discard_queued(const AttemptRef& ref) {
  std::erase(queue_, ref);
  attempts_.erase(ref);
  effects_.emplace_back(DiscardAttempt{ref});
}

void StateMachine::handle(Progress& event) {
  Attempt* attempt = find(event.ref);
  if (attempt == nullptr || !attempt->has_slot()) return;
  attempt->fraction = std::clamp(event.fraction, 0.0, 1.0);
  attempt->since = now_;
}

void StateMachine::handle(Advanced& event) {
  if (!event.ref) {
    setup_advanced_at_ = now_;
  } else if (Attempt* attempt = find(*event.ref); attempt != nullptr && attempt->has_slot()) {
    attempt->since = now_;
  }
}

void StateMachine::handle(AttemptEnded& event) {
  Attempt* attempt = find(event.ref);
  ZKP_ASSERT(attempt != nullptr && attempt->has_slot());
  auto* const success = std::get_if<Success>(&event.result);
  if (success == nullptr && attempt->phase == Phase::stopping) {
    attempts_.erase(event.ref);
    ++cancelled_;
  } else {
    ++(success == nullptr ? failed_ : succeeded_);
    if (success != nullptr && success->stages) success->stages->queue = attempt->queued;
    attempt->phase = Phase::unacknowledged;
    attempt->since = now_;
    attempt->result = std::move(event.result);
    send_result(event.ref, *attempt->result);
  }
  fill_slots();
}

void StateMachine::send_result(const AttemptRef& ref, const AttemptResult& result) {
  if (const auto* success = std::get_if<Success>(&result)) {
    send(task::AttemptSucceeded{options_.id, ref, success->proof, success->stages});
  } else {
    send(task::AttemptFailed{options_.id, ref, std::get<task::Failure>(result)});
  }
}

// --- setups ---------------------------------------------------------------------------------

void StateMachine::handle(SetupRequested& event) {
  if (std::ranges::find(setups_, event.circuit, &Setup::circuit) != setups_.end()) return;
  setups_.push_back({event.circuit});
  if (setups_.size() == 1) start_setup();
}

void StateMachine::start_setup() {
  setup_advanced_at_ = now_;
  effects_.emplace_back(StartSetup{setups_.front().circuit});
}

void StateMachine::handle(SetupCancelled& event) {
  const auto setup = std::ranges::find(setups_, event.circuit, &Setup::circuit);
  if (setup == setups_.end() || setup->stopping) return;
  if (setup != setups_.begin()) {
    setups_.erase(setup);
    return;
  }
  setup->stopping = true;
  effects_.emplace_back(StopSetup{event.circuit});
}

void StateMachine::handle(SetupEnded& event) {
  ZKP_ASSERT(!setups_.empty() && setups_.front().circuit == event.circuit);
  const bool is_wanted = !setups_.front().stopping;
  setups_.pop_front();
  if (!setups_.empty()) start_setup();
  if (!is_wanted) return;
  if (event.key.ok()) {
    send(task::SetupSucceeded{options_.id, event.circuit, event.key->r1cs, event.key->zkey,
                              event.key->secrets});
  } else {
    send(task::SetupFailed{options_.id, event.circuit, event.key.error().message});
  }
}

// --- the disk -------------------------------------------------------------------------------

// Begins the next write, if the disk is free. Results therefore do not pile up before a slow disk.
void StateMachine::use_disk() {
  if (writing_since_) return;
  for (auto& [ref, attempt] : attempts_) {
    if (!attempt.result || attempt.is_stored) continue;
    if (welcomed_ && time_since(attempt.since) < kStoreAfter) continue;
    attempt.is_stored = true;
    writing_since_ = now_;
    effects_.emplace_back(StoreResult{ref, *attempt.result});
    return;
  }
  if (!welcomed_ || now_ < probe_at_) return;
  probe_at_ = now_ + kDiskProbeInterval;
  writing_since_ = now_;
  effects_.emplace_back(ProbeDisk{});
}

void StateMachine::handle(DiskWritten& /*event*/) {
  ZKP_ASSERT(writing_since_.has_value());
  write_before_last_ = std::exchange(last_write_, time_since(*writing_since_));
  writing_since_.reset();
}

// A single slow write means little, because any disk has those. One that does not end counts.
base::Duration StateMachine::disk_delay() const {
  const base::Duration writing = time_since(writing_since_.value_or(now_));
  const base::Duration repeated = std::min(last_write_, write_before_last_);
  return writing > kDiskProbeInterval ? std::max(writing, repeated) : repeated;
}

// --- time -----------------------------------------------------------------------------------

base::Duration StateMachine::time_since(Time time) const {
  return std::chrono::floor<base::Duration>(now_ - time);
}

// Sends a heartbeat, which renews the lease of every attempt whose result has not been sent.
void StateMachine::handle(TimerFired& /*event*/) {
  if (now_ < next_tick()) return;
  heartbeat_at_ = now_ + heartbeat_;
  task::Heartbeat heartbeat{.worker = options_.id, .disk_delay = disk_delay()};
  if (!setups_.empty()) heartbeat.setup_idle = time_since(setup_advanced_at_);
  for (const auto& [ref, attempt] : attempts_) {
    if (attempt.phase == Phase::unacknowledged) continue;
    heartbeat.progress.push_back({ref, attempt.fraction});
    if (attempt.has_slot()) heartbeat.idle[ref] = time_since(attempt.since);
  }
  for (const Setup& setup : setups_) heartbeat.setups.push_back(setup.circuit);
  send(std::move(heartbeat));
}

// --- state ----------------------------------------------------------------------------------

StateMachine::Attempt* StateMachine::find(const AttemptRef& ref) {
  const auto found = attempts_.find(ref);
  return found == attempts_.end() ? nullptr : &found->second;
}

std::size_t StateMachine::count(Phase phase) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      attempts_, [phase](const auto& entry) { return entry.second.phase == phase; }));
}

std::size_t StateMachine::slots_used() const {
  return count(Phase::running) + count(Phase::stopping);
}

void StateMachine::check_invariants() const {
  // The queue holds each queued attempt once, and waits only while all slots are in use.
  const std::set<AttemptRef> queued(queue_.begin(), queue_.end());
  ZKP_ASSERT(queued.size() == queue_.size() && queued.size() == count(Phase::queued));
  ZKP_ASSERT(slots_used() <= options_.slots);
  ZKP_ASSERT(queue_.empty() || slots_used() == options_.slots);
  for (const auto& [ref, attempt] : attempts_) {
    ZKP_ASSERT((attempt.phase == Phase::queued) == queued.contains(ref));
    ZKP_ASSERT(attempt.result.has_value() == (attempt.phase == Phase::unacknowledged));
    // Without a leader, a result waits only for an earlier write.
    if (attempt.result && !welcomed_) ZKP_ASSERT(attempt.is_stored || writing_since_.has_value());
  }
  // Only the first setup runs, so only that one can be stopping.
  std::set<CircuitId> circuits;
  for (const Setup& setup : setups_) {
    ZKP_ASSERT(circuits.insert(setup.circuit).second);
    ZKP_ASSERT(!setup.stopping || &setup == &setups_.front());
  }
}

}  // namespace zkp::cluster::worker::machine
