#include "network/worker/state_machine.h"

#include <algorithm>
#include <set>
#include <utility>

namespace zkp::network::worker {
namespace {

// A shorter heartbeat interval from the leader is raised to this minimum.
constexpr base::Duration kMinHeartbeat = std::chrono::milliseconds(10);

}  // namespace

StateMachine::StateMachine(Options options, std::map<AttemptRef, AttemptResult> results)
    : options_(std::move(options)) {
  ZKP_ASSERT(options_.slots > 0);
  for (auto& [ref, result] : results) {
    attempts_[ref] = {.phase = Phase::unacknowledged, .result = std::move(result)};
  }
}

Effects StateMachine::on(Event event, Time now) {
  ZKP_ASSERT(now >= now_);
  now_ = now;
  std::visit([this](auto& e) { handle(e); }, event);
  check_invariants();
  return std::exchange(effects_, {});
}

Time StateMachine::next_tick() const { return welcomed_ ? heartbeat_at_ : Time::max(); }

scheduler::WorkerJoined StateMachine::hello(std::vector<std::string> loaded_keys) const {
  scheduler::WorkerJoined hello{.worker = options_.id,
                                .version = options_.version,
                                .kernels = options_.kernels,
                                .slots = options_.slots,
                                .memory_bytes = options_.memory_bytes,
                                .proof_systems = options_.proof_systems,
                                .loaded_keys = std::move(loaded_keys),
                                .draining = draining_};
  for (const auto& [ref, attempt] : attempts_) {
    (attempt.phase == Phase::unacknowledged ? hello.finished : hello.running).push_back(ref);
  }
  for (const Setup& setup : setups_) hello.setups_running.push_back(setup.circuit);
  return hello;
}

Summary StateMachine::summary() const {
  return {.welcomed = welcomed_,
          .term = term_,
          .draining = draining_,
          .slots_used = slots_used(),
          .unacknowledged = count(Phase::storing) + count(Phase::unacknowledged),
          .succeeded = succeeded_,
          .failed = failed_,
          .cancelled = cancelled_};
}

// --- the leader -----------------------------------------------------------------------------

void StateMachine::handle(Welcomed& event) {
  welcomed_ = true;
  term_ = event.term;
  heartbeat_ = std::max(event.heartbeat, kMinHeartbeat);
  heartbeat_at_ = now_ + heartbeat_;
  for (const auto& [ref, attempt] : attempts_) {
    if (attempt.phase == Phase::unacknowledged) send_result(ref, *attempt.result);
  }
}

void StateMachine::handle(Disconnected& /*event*/) { welcomed_ = false; }

// A draining worker accepts assignments too, because the leader may not know of the drain yet.
void StateMachine::handle(Assigned& event) {
  const auto [place, is_new] = attempts_.try_emplace(event.ref);
  const Attempt& attempt = place->second;
  if (is_new) {
    queue_.push_back(event.ref);
    fill_slots();
  } else if (attempt.phase == Phase::stopping) {
    // A store that was restored from a backup has reused the attempt's number. Reporting a start
    // makes the leader use a normal lease instead of the long one for delivering inputs.
    send(scheduler::AttemptStarted{options_.id, event.ref});
  } else if (attempt.result) {
    effects_.emplace_back(DiscardAttempt{event.ref});
    if (attempt.phase == Phase::unacknowledged) send_result(event.ref, *attempt.result);
  }
}

// A result stays until it is acknowledged. The leader that cancelled the attempt may end before the
// proof reaches it, and the next leader can use the proof.
void StateMachine::handle(Cancelled& event) {
  Attempt* attempt = find(event.ref);
  if (attempt == nullptr) return;
  if (attempt->phase == Phase::queued) {
    std::erase(queue_, event.ref);
    attempts_.erase(event.ref);
    ++cancelled_;
    effects_.emplace_back(DiscardAttempt{event.ref});
  } else if (attempt->phase == Phase::running) {
    attempt->phase = Phase::stopping;
    effects_.emplace_back(StopAttempt{event.ref});
  }
}

void StateMachine::handle(Acknowledged& event) {
  const Attempt* attempt = find(event.ref);
  if (attempt == nullptr || attempt->phase != Phase::unacknowledged) return;
  attempts_.erase(event.ref);
  effects_.emplace_back(RemoveResult{event.ref});
}

void StateMachine::handle(DrainRequested& /*event*/) {
  draining_ = true;
  send(scheduler::WorkerDraining{options_.id});
}

// --- attempts -------------------------------------------------------------------------------

void StateMachine::fill_slots() {
  for (std::size_t used = slots_used(); used < options_.slots && !queue_.empty(); ++used) {
    const AttemptRef ref = queue_.front();
    queue_.pop_front();
    attempts_.at(ref).phase = Phase::running;
    effects_.emplace_back(StartAttempt{ref});
    send(scheduler::AttemptStarted{options_.id, ref});
  }
}

void StateMachine::handle(Progress& event) {
  Attempt* attempt = find(event.ref);
  if (attempt != nullptr) attempt->fraction = std::clamp(event.fraction, 0.0, 1.0);
}

void StateMachine::handle(AttemptEnded& event) {
  Attempt* attempt = find(event.ref);
  ZKP_ASSERT(attempt != nullptr);
  ZKP_ASSERT(attempt->phase == Phase::running || attempt->phase == Phase::stopping);
  const bool has_failed = std::holds_alternative<task::Failure>(event.result);
  if (has_failed && attempt->phase == Phase::stopping) {
    attempts_.erase(event.ref);
    ++cancelled_;
  } else {
    ++(has_failed ? failed_ : succeeded_);
    attempt->phase = Phase::storing;
    attempt->result = event.result;
    effects_.emplace_back(StoreResult{event.ref, std::move(event.result)});
  }
  fill_slots();
}

void StateMachine::handle(ResultStored& event) {
  Attempt* attempt = find(event.ref);
  ZKP_ASSERT(attempt != nullptr && attempt->phase == Phase::storing);
  attempt->phase = Phase::unacknowledged;
  send_result(event.ref, *attempt->result);
}

void StateMachine::send_result(const AttemptRef& ref, const AttemptResult& result) {
  if (const auto* proof = std::get_if<task::Proof>(&result)) {
    send(scheduler::AttemptSucceeded{options_.id, ref, *proof});
  } else {
    send(scheduler::AttemptFailed{options_.id, ref, std::get<task::Failure>(result)});
  }
}

// --- set-ups --------------------------------------------------------------------------------

void StateMachine::handle(SetupRequested& event) {
  if (std::ranges::find(setups_, event.circuit, &Setup::circuit) != setups_.end()) return;
  setups_.push_back({event.circuit});
  if (setups_.size() == 1) effects_.emplace_back(StartSetup{event.circuit});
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
  if (!setups_.empty()) effects_.emplace_back(StartSetup{setups_.front().circuit});
  if (!is_wanted) return;
  if (event.key.ok()) {
    send(scheduler::SetupSucceeded{options_.id, event.circuit, event.key->r1cs, event.key->zkey});
  } else {
    send(scheduler::SetupFailed{options_.id, event.circuit, event.key.error().message});
  }
}

// --- time -----------------------------------------------------------------------------------

// Sends a heartbeat, which renews the lease of every attempt whose result has not been sent.
void StateMachine::handle(Tick& /*event*/) {
  if (now_ < next_tick()) return;
  heartbeat_at_ = now_ + heartbeat_;
  scheduler::Heartbeat heartbeat{.worker = options_.id};
  for (const auto& [ref, attempt] : attempts_) {
    if (attempt.phase == Phase::unacknowledged) continue;
    heartbeat.progress.push_back({ref, attempt.fraction});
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
    const bool is_over = attempt.phase == Phase::storing || attempt.phase == Phase::unacknowledged;
    ZKP_ASSERT(attempt.result.has_value() == is_over);
  }
  // Only the first setup runs, so only that one can be stopping.
  std::set<CircuitId> circuits;
  for (const Setup& setup : setups_) {
    ZKP_ASSERT(circuits.insert(setup.circuit).second);
    ZKP_ASSERT(!setup.stopping || &setup == &setups_.front());
  }
}

}  // namespace zkp::network::worker
