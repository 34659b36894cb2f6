#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "network/scheduler/scheduler.h"
#include "network/task/transitions.h"

namespace zkp::network::scheduler {

// A scheduler with a model of the store, for tests. Effects on the store wait in `calls` until
// answer() carries one out and gives its answer to the scheduler. Effects on workers are recorded
// as lines of text, in which tasks are named t1, t2, ...
class TestWorld {
 public:
  struct Row : task::TaskRecord {
    std::uint64_t key_memory_bytes = 0;
    std::string key = "key";
    std::string proof_system = statement::kGroth16;
  };

  explicit TestWorld(const Options& options = {}) : scheduler_(options) {}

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
  // The same, and then carries out effects on the store until none is left.
  void tell(Event event);
  void take_over();
  // How the next call of the store fails. Calls without an answer for failures are repeated.
  enum class Fault {
    none,
    refused,      // it is not carried out
    answer_lost,  // it is carried out
    late,         // it is carried out by commit_late()
  };
  // Carries out the call at this place of `calls`, or lets it fail as `fault` says.
  void answer(std::size_t place);
  void commit_late();
  void settle();
  // Lets time pass tick by tick, and settles after each. Workers in `beating` send heartbeats with
  // the attempts that were assigned to them.
  void pass(base::Duration duration);

  // A task for the store, and the notification.
  int submit(Row row);
  int submit() { return submit(Row{}); }
  void cancel(int number);

  // What was sent to workers since the last call, joined by "; ", without welcomes.
  std::string sent();

  Scheduler& scheduler() { return scheduler_; }
  base::Time now = base::from_unix_ms(1'000'000);
  std::map<TaskId, Row> rows;
  std::map<CircuitId, std::string> wanted;  // circuit -> what a check of its files says
  std::map<ProjectId, task::Allowance> allowances;
  std::size_t outdated = 0;  // finished tasks that retention may remove
  std::deque<Effect> calls;
  std::vector<std::string> trace;  // every effect
  std::map<WorkerId, std::vector<AttemptRef>> beating;
  Fault fault = Fault::none;  // of the next answer only

 private:
  Scheduler scheduler_;
  std::vector<std::string> sent_;
  std::vector<Effect> late_;
  int next_number_ = 1;
};

}  // namespace zkp::network::scheduler
