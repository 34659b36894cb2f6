#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "services/coordinator/coordinator.h"
#include "services/input_seal/test_keys.h"
#include "testing/simulation/simulated_loop.h"
#include "testing/simulation/simulated_raft.h"
#include "testing/simulation/simulated_store.h"
#include "testing/simulation/simulated_worker.h"

namespace zkp::services::simulation {

// A cluster in one thread: three coordinators, a large and two small workers, a store, and the clients of
// three projects. First all kinds of faults happen, then none. Checks, from outside of the coordinators:
//  1. Every task ends exactly once: as cancelled or too late if it was, and else with one proof. Only a
//     restore removes a task, or undoes its end.
//  2. No task is assigned or running for long while no worker has the attempt, or is receiving it.
//  3. No worker idles beside a task that it could run.
//  4. No honest worker is quarantined.
//  5. Without faults, each task is proved once, also if leadership is transferred meanwhile.
//  6. Behind the backlog of another project, a task gets the next free slot.
//  7. A task is assigned only to a worker that knows its proof system.
// 2, 3 and 7 are checked while a leader is able to act and no faults happen.
class Simulation {
 public:
  explicit Simulation(std::uint64_t seed);
  Simulation(const Simulation&) = delete;
  Simulation& operator=(const Simulation&) = delete;
  ~Simulation();

  // Returns the first violation; empty if there is none.
  std::string run();
  [[nodiscard]] std::string trace() const { return schedule_.trace.str(); }
  [[nodiscard]] std::chrono::duration<double> elapsed() const { return schedule_.elapsed(); }

 private:
  struct Machine {  // of a coordinator
    std::string id;
    std::unique_ptr<Connection> store;
    std::unique_ptr<network::consensus::Consensus> consensus;
    std::shared_ptr<Port> port;
    std::unique_ptr<services::coordinator::Coordinator>
        coordinator;  // null: its process does not run
  };
  struct Leader {
    coordinator::ClusterState state;
    Schedule::Moment since;  // it is able to act, and no faults happen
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
  void end_faults();

  void run_without_faults();
  void run_behind_a_backlog();

  // checks_test.cpp
  void check();
  std::optional<Leader> find_leader();
  void check_attempts(const Leader& leader);
  void check_queue(const Leader& leader);
  [[nodiscard]] bool could_run_more(const SimulatedWorker& worker) const;
  void check_end(const task::Task& task);
  [[nodiscard]] bool may_end_so(const task::Task& task) const;
  void run_until_all_ended();
  void violate(const std::string& what);

  Schedule schedule_;
  Faults faults_;
  bool calm_ = false;
  double large_inputs_ = 0.03;  // their share
  std::string violation_;

  StoreTime store_time_{schedule_};
  base::SeededRandom random_;
  const InputKeys keys_ = test_input_keys();
  const SquareChecker proofs_;
  std::unique_ptr<store::Store> store_;
  std::unique_ptr<store::ArtifactStore> artifacts_;
  std::unique_ptr<store::Store::Subscription> subscription_;
  SimulatedRaft raft_;
  std::deque<Machine> machines_;
  Surroundings surroundings_;
  std::deque<SimulatedWorker> workers_;

  // What clients were told.
  struct Promises {
    std::set<task::TaskId> accepted, cancelled, ended;
  };
  Promises promises_, promises_at_backup_;
  std::unique_ptr<store::Store> backup_;
  bool was_restored_ = false;
  std::map<task::TaskId, int> starts_;  // of attempts, since the faults have ended
  std::uint64_t leaders_term_ = 0;
  Schedule::Moment leader_since_{};
  std::map<AttemptRef, Schedule::Moment> unattended_;
  std::map<std::string, Schedule::Moment> idle_since_;  // by worker
};

}  // namespace zkp::services::simulation
