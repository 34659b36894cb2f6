#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/coordinator/coordinator.h"
#include "cluster/input_seal/test_keys.h"
#include "cluster/simulation/simulated_loop.h"
#include "cluster/simulation/simulated_raft.h"
#include "cluster/simulation/simulated_store.h"
#include "cluster/simulation/simulated_worker.h"

namespace zkp::cluster::simulation {

// Simulates a cluster in one thread: three coordinators, a large and two small workers, a store,
// and the clients of three projects. A phase with all kinds of faults is followed by one without
// any. These properties are checked from outside of the coordinators:
//  1. Every task ends exactly once: with one proof, unless it was cancelled, missed its deadline or
//     used up its attempts. Only restoring a backup of the store removes a task, or undoes its end.
//  2. No task is assigned or running for long unless a worker has the attempt or is receiving it.
//  3. No healthy worker idles while there is a task that it could run.
//  4. No honest worker is quarantined.
//  5. Without faults, each task is proved once, even if leadership is transferred meanwhile.
//  6. A task gets the next free slot even if another project has a backlog.
//  7. A task is assigned only to a worker that knows its proof system.
//  8. No task waits at a worker for a slot for more than a few seconds.
//  9. A sick worker is named, and no other. It costs no failure and no usage, leaves the median
//     latency below 1.5 times the usual one, and counts as healthy again after it has recovered.
// 10. While one clock at a time is wrong, all times of attempts and of ends are right.
// 11. Beside busy workers, one that keeps crashing or being cut off fails no task, and is named.
// 12. A task that kills its workers fails after kMaxLosses of them. It takes no other task with it,
//     and leaves no worker blamed.
// Properties 2, 3, 4, 7 and 8 are checked while a leader is able to act and no faults happen.
class Simulation {
 public:
  explicit Simulation(std::uint64_t seed);
  Simulation(const Simulation&) = delete;
  Simulation& operator=(const Simulation&) = delete;
  ~Simulation();

  // Runs the simulation. Returns the first violation, or an empty string if there is none.
  std::string run();
  // Runs a steady load instead, whose only fault is this sickness of one worker.
  std::string run_with_a_sick_worker(Sickness sickness);
  // These run the cases of properties 11 and 12 instead.
  std::string run_with_an_unreliable_worker(bool crashes);
  std::string run_with_a_fatal_task();
  [[nodiscard]] std::string trace() const { return schedule_.trace.str(); }
  [[nodiscard]] std::chrono::duration<double> elapsed() const { return schedule_.elapsed(); }

 private:
  struct Machine {
    std::string id;
    std::unique_ptr<MachineClock> clock;
    std::unique_ptr<StoreLink> store;
    std::unique_ptr<consensus::Consensus> consensus;
    std::shared_ptr<Port> port;
    // The coordinator, which is null while its process is not running.
    std::unique_ptr<coordinator::Coordinator> coordinator;
  };
  struct Leader {
    coordinator::KnownCluster state;
    Schedule::Moment since;  // When the checks first saw it able to act in this term.
  };

  void start(Machine& machine);
  void crash(Machine& machine);
  coordinator::LeadershipWatch::Descriptions ask(const Machine& from,
                                                 const std::vector<std::string>& addresses);

  statement::CircuitId register_circuit(const statement::CircuitName& name);
  task::TaskId submit(const statement::CircuitName& name);
  void submit_any();
  void cancel_one();
  void cause_fault();
  void disturb_coordinator(Machine& machine);
  void disturb_worker(SimulatedWorker& worker);
  void disturb_store();
  void disturb_clock();
  void end_faults();

  void run_without_faults();
  void run_behind_a_backlog();

  // sick_worker_test.cpp defines these three.
  void expect_completed(const std::vector<task::TaskId>& ids);
  base::Duration run_steady_load(int tasks);
  void check_conditions(const SimulatedWorker& sick, coordinator::scheduler::Condition condition);

  // checks_test.cpp defines the functions below.
  void check();
  std::optional<Leader> find_leader();
  void check_attempts(const Leader& leader);
  void check_queued_attempts(const Leader& leader);
  void check_queue(const Leader& leader);
  [[nodiscard]] bool could_run_more(const SimulatedWorker& worker) const;
  void check_end(const task::Task& task);
  [[nodiscard]] bool is_allowed_end(const task::Task& task) const;
  void run_until_all_ended();
  void report_violation(const std::string& what);

  Schedule schedule_;
  Faults faults_;
  bool faults_ended_ = false;
  double large_inputs_ = 0.03;  // The fraction of the tasks that have large inputs.
  std::string violation_;

  const MachineClock true_time_{schedule_};
  const base::Time began_at_ = true_time_.now();
  MachineClock store_time_{schedule_};
  base::SeededRandom random_;
  const InputKeys keys_ = test_input_keys();
  const SquareChecker checker_;
  std::unique_ptr<store::Store> store_;
  std::unique_ptr<store::ArtifactStore> artifacts_;
  std::unique_ptr<store::Store::Subscription> subscription_;
  SimulatedRaft raft_;
  std::deque<Machine> machines_;
  Surroundings environment_;
  std::deque<SimulatedWorker> workers_;

  // The outcomes that clients have been told about.
  struct Promises {
    std::set<task::TaskId> accepted, cancelled, ended;
  };
  Promises promises_, promises_at_backup_;
  std::unique_ptr<store::Store> backup_;
  bool was_restored_ = false;
  std::map<task::TaskId, int> starts_;  // How often each task was started without faults.
  std::uint64_t leaders_term_ = 0;
  Schedule::Moment leader_since_{};
  std::map<AttemptRef, Schedule::Moment> unattended_;    // Since when no worker has the attempt.
  std::map<AttemptRef, Schedule::Moment> queued_since_;  // For property 8.
  std::map<std::string, Schedule::Moment> idle_since_;   // By the worker's name, for property 3.
};

}  // namespace zkp::cluster::simulation
