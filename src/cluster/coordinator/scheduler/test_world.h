#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "cluster/coordinator/scheduler/scheduler.h"
#include "cluster/task/transitions.h"

namespace zkp::cluster::coordinator::scheduler {

// A scheduler with a model of the store, for tests. Effects on the store wait in `calls` until
// answer() carries one out and gives its answer to the scheduler. Effects on workers are recorded
// as lines of text, in which tasks are named t1, t2 and so on.
class TestWorld {
 public:
  struct Row : task::TaskRecord {
    std::uint64_t key_memory_bytes = 0;
    std::string key = "key";
    std::string proof_system = statement::kGroth16;
  };

  explicit TestWorld(const Policy& options = {}) : scheduler_(options) {}

  static TaskId id(int number);
  static std::string short_text(std::string text);
  static AttemptRef ref(int number, std::uint64_t attempt) {
    return {id(number), Attempt{attempt}};
  }
  static WorkerJoined hello(const std::string& worker, std::size_t slots = 1,
                            std::uint64_t memory_bytes = 8'000) {
    return {.worker = {worker}, .slots = slots, .memory_bytes = memory_bytes};
  }

  // Gives the scheduler one event. Its effects on the store are not carried out yet.
  void feed(Event event);
  // Calls feed(), and then carries out effects on the store until none is left.
  void tell(Event event);
  void take_over();
  // The ways in which a call of the store can fail. A call that has no failure event is retried.
  enum class Fault {
    none,
    refused,      // The call is not carried out.
    answer_lost,  // The call is carried out, but not answered.
    late,         // The call is carried out later, by commit_late().
  };
  // Carries out calls[place], or lets it fail as `fault` says.
  void answer(std::size_t place);
  void commit_late();
  void settle();
  // Lets time pass tick by tick, and settles after each. Workers in `heartbeating` send heartbeats
  // with the attempts that were assigned to them.
  void pass(base::Duration duration);
  void send_heartbeats();

  // Adds a task to the store, notifies the scheduler, and returns the task's number.
  int submit(Row row);
  int submit() { return submit(Row{}); }
  void cancel(int number);

  // Returns what was sent to workers since the last call, joined by "; ", without welcomes.
  std::string sent();

  Scheduler& scheduler() { return scheduler_; }
  base::Time now = base::from_unix_ms(1'000'000);
  std::map<TaskId, Row> rows;
  // The circuits that need a key, each with the problem that a check of its files will report.
  std::map<CircuitId, std::string> wanted;
  std::map<ProjectId, task::Allowance> allowances;
  std::size_t outdated = 0;  // Retention may remove this many finished tasks.
  std::deque<Effect> calls;
  std::vector<std::string> trace;
  std::map<WorkerId, std::vector<AttemptRef>> heartbeating;
  // Since when these attempts have made no progress. They ignore cancellations.
  std::map<AttemptRef, base::Time> hanging;
  Fault fault = Fault::none;  // The fault applies to the next answer only.

 private:
  Scheduler scheduler_;
  std::vector<std::string> sent_;
  std::vector<Effect> late_;
  int next_number_ = 1;
};

}  // namespace zkp::cluster::coordinator::scheduler
