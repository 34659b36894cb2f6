#include <algorithm>

#include <gtest/gtest.h>

#include "cluster/simulation/simulation.h"
#include "cluster/store/usage.h"

// The runs of Simulation in which the only fault is one sick worker (property 9 in simulation.h).
namespace zkp::cluster::simulation {

using coordinator::scheduler::Condition;

// Submits one task each second, and returns the median of their latencies.
base::Duration Simulation::run_steady_load(int tasks) {
  std::vector<task::TaskId> ids;
  for (int i = 0; i < tasks; ++i) {
    ids.push_back(submit({{"steady"}, "small"}));
    schedule_.run_for(1s);
  }
  run_until_all_ended();
  if (!violation_.empty()) return {};
  std::vector<base::Duration> latencies;
  for (const task::TaskId& id : ids) {
    const task::TaskRecord record{store_->tasks().find(id).value(),
                                  store_->tasks().attempts_of(id).value()};
    if (record.task.status != task::Status::completed ||
        record.task.failures + record.task.losses > 0) {
      report_violation(id.to_string() + " is blamed for its worker");
    }
    if (store::usage_of(record).worker_ms > 3'000) {
      report_violation(id.to_string() + " is billed for a stall");
    }
    latencies.push_back(*record.task.finished_at - record.task.created_at);
  }
  std::ranges::sort(latencies);
  return latencies[latencies.size() / 2];
}

void Simulation::check_conditions(const SimulatedWorker& sick, Condition condition) {
  const std::optional<Leader> leader = find_leader();
  for (const auto& view : leader->state.workers) {
    if (view.condition != (view.id.value == sick.name() ? condition : Condition::healthy)) {
      report_violation(fmt::format("{} counts as {}", view.id.value, name_of(view.condition)));
    }
  }
}

std::string Simulation::run_with_a_sick_worker(Sickness sickness) {
  environment_.has_equal_tasks = true;
  large_inputs_ = 0;
  end_faults();
  const base::Duration healthy = run_steady_load(10);
  // The leader prefers the worker that has the key, so that one's sickness does the most harm.
  SimulatedWorker& sick = *std::ranges::max_element(workers_, {}, &SimulatedWorker::starts);
  sick.set_sickness(sickness);
  run_steady_load(30);
  const bool hangs = sickness == Sickness::hung_slot || sickness == Sickness::hanging_disk;
  check_conditions(sick, hangs ? Condition::stalled : Condition::slow);
  if (const base::Duration median = run_steady_load(30); 2 * median > 3 * healthy) {
    report_violation(
        fmt::format("tasks take {} ms instead of {} ms", median.count(), healthy.count()));
  }
  sick.set_sickness(Sickness::none);
  run_steady_load(40);
  check_conditions(sick, Condition::healthy);
  return violation_;
}

TEST(Simulation, ASickWorkerIsNamedAndAvoidedUntilItRecovers) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    Simulation simulation(seed);
    ASSERT_EQ(simulation.run_with_a_sick_worker(kSicknesses[seed % kSicknesses.size()]), "")
        << "seed " << seed << "\n"
        << simulation.trace();
  }
}

}  // namespace zkp::cluster::simulation
