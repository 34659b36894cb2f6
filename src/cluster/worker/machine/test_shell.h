#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "cluster/worker/machine/state_machine.h"

namespace zkp::cluster::worker::machine {

inline AttemptRef test_ref(int task, std::uint64_t attempt = 1) {
  return {*task::TaskId::parse(fmt::format("00000000-0000-7000-8000-{:012}", task)), {attempt}};
}

// Formats an effect as a line of text, in which tasks are named t1, t2 and so on.
struct DescribeEffect {
  static std::string name(const AttemptRef& ref) {
    return fmt::format("t{}#{}", std::stoi(ref.task.to_string().substr(24)), ref.attempt.value);
  }
  std::string operator()(const StartAttempt& e) const { return "start " + name(e.ref); }
  std::string operator()(const StopAttempt& e) const { return "stop " + name(e.ref); }
  std::string operator()(const DiscardAttempt& e) const { return "forget " + name(e.ref); }
  std::string operator()(const StoreResult& e) const { return "store " + name(e.ref); }
  std::string operator()(const RemoveResult& e) const { return "remove " + name(e.ref); }
  std::string operator()(const ProbeDisk& /*e*/) const { return "probe"; }
  std::string operator()(const StartSetup& e) const { return "start " + e.circuit.to_string(); }
  std::string operator()(const StopSetup& e) const { return "stop " + e.circuit.to_string(); }
  std::string operator()(const Send& e) const { return "send " + std::visit(*this, e.message); }

  std::string operator()(const task::WorkerDraining& /*m*/) const { return "draining"; }
  std::string operator()(const task::AttemptStarted& m) const { return "started " + name(m.ref); }
  std::string operator()(const task::AttemptReturned& m) const { return "returned " + name(m.ref); }
  std::string operator()(const task::AttemptSucceeded& m) const {
    return "proof of " + name(m.ref);
  }
  std::string operator()(const task::AttemptFailed& m) const { return "failure of " + name(m.ref); }
  std::string operator()(const task::SetupSucceeded& m) const {
    return "key of " + m.circuit.to_string();
  }
  std::string operator()(const task::SetupFailed& m) const {
    return "no key of " + m.circuit.to_string();
  }
  std::string operator()(const task::Heartbeat& m) const {
    std::string text = "heartbeat";
    for (const Progress& progress : m.progress) text += " " + name(progress.ref);
    for (const CircuitId& circuit : m.setups) text += " " + circuit.to_string();
    return text;
  }
};

// A worker without threads, for tests: a state machine, and a shell that records its effects. The
// test decides when a slot, the disk or a setup makes progress.
struct TestShell {
  Profile options{.id = {"w1"}};
  StateMachine machine{options, {}};
  Time now{};

  std::set<AttemptRef> inputs;  // The shell holds the inputs of these assignments.
  std::set<AttemptRef> in_slots;
  std::set<AttemptRef> stopped;  // The attempts in slots that were told to stop.
  std::deque<Effect> disk_queue;
  std::map<AttemptRef, AttemptResult> disk;
  std::optional<CircuitId> setup;
  std::vector<Message> sent;
  std::vector<std::string> trace;

  void feed(Event event) {
    for (Effect& effect : machine.on(std::move(event), now)) {
      trace.push_back(std::visit(DescribeEffect{}, effect));
      std::visit([this](auto& e) { carry_out(e); }, effect);
    }
  }
  // Delivers an assignment with its inputs, even if it is a repeated one.
  void assign(const AttemptRef& ref) {
    inputs.insert(ref);
    feed(Assigned{ref});
  }
  // REQUIRES: the attempt is in a slot.
  void end(const AttemptRef& ref, AttemptResult result) {
    inputs.erase(ref);
    in_slots.erase(ref);
    stopped.erase(ref);
    feed(AttemptEnded{ref, std::move(result)});
  }
  // Carries out the next effect on the disk, or fails the write. REQUIRES: disk_queue is not empty.
  void advance_disk(bool refuses = false) {
    const Effect effect = std::move(disk_queue.front());
    disk_queue.pop_front();
    if (const auto* store = std::get_if<StoreResult>(&effect)) {
      if (!refuses) disk[store->ref] = store->result;
      feed(DiskWritten{});
    } else if (std::holds_alternative<ProbeDisk>(effect)) {
      feed(DiskWritten{});
    } else {
      disk.erase(std::get<RemoveResult>(effect).ref);
    }
  }
  // REQUIRES: a setup is running.
  void end_setup(base::Result<KeyDigests> key) {
    feed(SetupEnded{*std::exchange(setup, std::nullopt), std::move(key)});
  }
  // Simulates killing the process and starting a new one with the same disk.
  void restart() {
    *this = {.options = options, .machine = {options, disk}, .now = now, .disk = disk};
  }
  // Returns the effects since the last call.
  std::string effects() { return fmt::format("{}", fmt::join(std::exchange(trace, {}), "; ")); }

  void carry_out(const Send& e) { sent.push_back(e.message); }
  void carry_out(const StartAttempt& e) { in_slots.insert(e.ref); }
  void carry_out(const StopAttempt& e) { stopped.insert(e.ref); }
  void carry_out(const DiscardAttempt& e) { inputs.erase(e.ref); }
  void carry_out(const StoreResult& e) { disk_queue.emplace_back(e); }
  void carry_out(const RemoveResult& e) { disk_queue.emplace_back(e); }
  void carry_out(const ProbeDisk& e) { disk_queue.emplace_back(e); }
  void carry_out(const StartSetup& e) { setup = e.circuit; }
  void carry_out(const StopSetup& /*e*/) {}
};

}  // namespace zkp::cluster::worker::machine
