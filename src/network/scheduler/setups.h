#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "network/scheduler/effects.h"
#include "network/scheduler/workers.h"

namespace zkp::network::scheduler {

// The key setups that circuits wait for. Each circuit has one worker, each worker one setup, and
// only a few run at the same time. A failed setup is repeated, preferably on another worker. After a few
// failures, or as many lost workers as end a task, the circuit fails. Single-threaded.
class Setups {
 public:
  struct Options {
    base::Duration lease, delivery;
    std::size_t max_at_a_time;
    int max_failures;
  };
  explicit Setups(Options options) : options_(options) {}

  // Sets the circuits that need a key. New ones are not started before `not_before`.
  void want(const std::vector<CircuitId>& circuits, LeaseTime not_before, Effects& effects);
  // Learns from the heads of the queues who waits for which key.
  void note_projects(const std::vector<task::QueuedTask>& heads);
  // Assigns waiting setups to workers. The projects take turns.
  void place(const Workers& workers, LeaseTime lease_now, Effects& effects);
  // Returns the workers that run a setup.
  [[nodiscard]] std::vector<WorkerId> busy_workers() const;
  // Setups whose lease has ended wait for another worker.
  void expire(LeaseTime lease_now, Effects& effects);

  // A worker connected. The setups that it runs go on; those that it lost wait for another worker.
  void on_joined(const WorkerJoined& event, LeaseTime lease_now, Effects& effects);
  void on_heartbeat(const Heartbeat& event, LeaseTime lease_now, Effects& effects);
  void on_lost(const WorkerId& worker, Effects& effects);
  // Its setup waits for another worker, and is not to blame.
  void take_from(const WorkerId& worker);
  // Only the worker that has the job can end it.
  void on_succeeded(const SetupSucceeded& event, Effects& effects);
  void on_failed(const SetupFailed& event, Effects& effects);

  // True if the circuit has its key. A survey that started earlier may still say otherwise.
  bool on_checked(const SetupChecked& event, Effects& effects);
  void on_circuit_failed(const CircuitFailed& event) { jobs_.erase(event.circuit); }

 private:
  struct Job {
    enum class State { waiting, running, checking, failing } state = State::waiting;
    WorkerId worker;  // if running
    LeaseTime lease_until{};
    LeaseTime not_before{};
    int failures = 0, losses = 0;
    std::set<WorkerId> failed_on;
  };
  // The waiting job of the project whose last turn is longest ago, or jobs_.end().
  std::map<CircuitId, Job>::iterator take_turn(LeaseTime lease_now);
  // The job, if this worker has it; else null.
  Job* find_at_worker(const CircuitId& circuit, const WorkerId& worker);
  static void lose_once(const CircuitId& circuit, Job& job, Effects& effects);
  void fail_once(const CircuitId& circuit, Job& job, const WorkerId& worker,
                 const std::string& message, Effects& effects);

  const Options options_;
  std::map<CircuitId, Job> jobs_;
  std::multimap<CircuitId, task::ProjectId> wanted_by_;
  std::map<task::ProjectId, std::uint64_t> last_turns_;
  std::uint64_t turns_ = 0;
};

}  // namespace zkp::network::scheduler
