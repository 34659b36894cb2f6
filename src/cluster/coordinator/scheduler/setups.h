#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/coordinator/scheduler/effects.h"
#include "cluster/coordinator/scheduler/workers.h"

namespace zkp::cluster::coordinator::scheduler {

// Schedules the setups that make keys for built-in circuits. A setup runs on one worker, a worker
// runs one setup, and only a few run at once. A failed setup is retried, preferably on another
// worker. The circuit fails after a few failures or lost workers. It is not thread-safe.
class Setups {
 public:
  struct Options {
    base::Duration lease, delivery;  // `delivery` is a setup's first lease, which is longer.
    std::size_t max_at_a_time;
    int max_failures;
  };
  explicit Setups(Options options) : options_(options) {}

  // New setups are not started before `not_before`.
  void set_wanted(const std::vector<CircuitId>& circuits, LeaseTime not_before, Effects& effects);
  // Learns from the heads of the queues which projects wait for which key.
  void note_projects(const std::vector<task::QueuedTask>& heads);
  // Assigns waiting setups to workers. The projects take turns.
  void place(const Workers& workers, LeaseTime lease_now, Effects& effects);
  // Returns the workers that run a setup.
  [[nodiscard]] std::vector<WorkerId> busy_workers() const;
  // Requeues the setups whose lease has ended.
  void expire(LeaseTime lease_now, Effects& effects);

  // Adopts the setups that a newly connected worker runs, and requeues those that it has lost.
  void on_joined(const WorkerJoined& event, LeaseTime lease_now, Effects& effects);
  void on_heartbeat(const Heartbeat& event, LeaseTime lease_now, Effects& effects);
  // Requeues the worker's setup if it makes no progress and another worker can take it. The first
  // worker goes on, and the first key wins. Returns whether a setup of this worker is stalled.
  bool check_progress(const Heartbeat& event, const Workers& workers, LeaseTime lease_now);
  void on_lost(const WorkerId& worker, Effects& effects);
  // Requeues the worker's setup without counting a failure or a loss.
  void take_from(const WorkerId& worker);
  // These ignore the event unless it comes from a worker that runs the setup.
  void on_succeeded(const SetupSucceeded& event, Effects& effects);
  void on_failed(const SetupFailed& event, Effects& effects);

  // Handles the check of a new key's files. Returns true if the circuit now has a key. A survey
  // that began earlier may still say otherwise.
  bool on_checked(const SetupChecked& event, Effects& effects);
  void on_circuit_failed(const CircuitFailed& event) { jobs_.erase(event.circuit); }

 private:
  struct Job {
    enum class State { waiting, running, checking, failing } state = State::waiting;
    WorkerId worker;  // The id is valid while the job is running.
    LeaseTime lease_until{};
    LeaseTime not_before{};
    int failures = 0, losses = 0;
    std::set<WorkerId> failed_on;
    std::set<WorkerId> stalled_on;  // These workers have stalled, but may still make the key.
  };
  // Returns the waiting job of the project that has waited longest for a turn, or jobs_.end().
  std::map<CircuitId, Job>::iterator take_turn(LeaseTime lease_now);
  // Returns the job if this worker runs it, or else null.
  Job* find_at_worker(const CircuitId& circuit, const WorkerId& worker);
  // Returns the job if it has stalled on this worker and still needs a key, or else null.
  Job* find_stalled_at(const CircuitId& circuit, const WorkerId& worker);
  static void count_loss(const CircuitId& circuit, Job& job, Effects& effects);
  void count_failure(const CircuitId& circuit, Job& job, const WorkerId& worker,
                     const std::string& message, Effects& effects);

  const Options options_;
  std::map<CircuitId, Job> jobs_;
  std::multimap<CircuitId, task::ProjectId> wanted_by_;  // The projects that wait for each key.
  std::map<task::ProjectId, std::uint64_t> last_turns_;  // turns_ at each project's last setup.
  std::uint64_t turns_ = 0;
};

}  // namespace zkp::cluster::coordinator::scheduler
