#include <algorithm>

#include <gtest/gtest.h>

#include "cluster/simulation/simulation.h"
#include "cluster/store/usage.h"

// The runs of Simulation in which the only fault is one worker or one task (properties 9, 11 and 12
// in simulation.h).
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

void Simulation::expect_completed(const std::vector<task::TaskId>& ids) {
  run_until_all_ended();
  for (const task::TaskId& id : ids) {
    const task::Task task = store_->tasks().find(id).value();
    if (task.failure) report_violation(id.to_string() + " has failed: " + task.failure->message);
  }
}

std::string Simulation::run_with_an_unreliable_worker(bool crashes) {
  environment_.has_equal_tasks = true;
  large_inputs_ = 0;
  end_faults();
  SimulatedWorker& bad = workers_[schedule_.draw(workers_.size())];
  if (crashes) {
    environment_.is_fatal = [&bad](const std::string& worker, const AttemptRef&) {
      return worker == bad.name();
    };
  }
  std::vector<task::TaskId> ids;
  // The long tasks fill the other workers' slots, so that only the bad worker is free.
  for (std::size_t i = 0; i < 2 * SimulatedWorker::kSlots; ++i) {
    environment_.long_tasks.insert(ids.emplace_back(submit({{"long"}, "small"})));
  }
  for (int second = 0; second < 50; ++second) {
    if (!crashes && second % 11 == 0) bad.cut_off(7500ms);
    if (second % 2 == 0) ids.push_back(submit({{"steady"}, "small"}));
    schedule_.run_for(1s);
  }
  check_conditions(bad, Condition::unreliable);
  expect_completed(ids);
  return violation_;
}

std::string Simulation::run_with_a_fatal_task() {
  environment_.has_equal_tasks = true;
  large_inputs_ = 0;
  end_faults();
  std::vector<task::TaskId> others;
  for (int i = 0; i < 2; ++i) {
    environment_.long_tasks.insert(others.emplace_back(submit({{"long"}, "small"})));
  }
  const task::TaskId fatal = submit({{"fatal"}, "small"});
  int kills = 0;
  environment_.is_fatal = [&](const std::string&, const AttemptRef& ref) {
    return ref.task == fatal && ++kills > 0;
  };
  for (int i = 0; i < 20; ++i) {
    others.push_back(submit({{"steady"}, "small"}));
    schedule_.run_for(schedule_.draw(0us, 1s));
  }
  expect_completed(others);
  environment_.is_fatal = {};
  if (store_->tasks().find(fatal)->status != task::Status::failed || kills != task::kMaxLosses)
    report_violation(fmt::format("the fatal task has killed {} workers", kills));
  check_conditions(workers_[0], Condition::healthy);
  return violation_;
}

TEST(Simulation, AnUnreliableWorkerIsNamedAndFailsNoTask) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Simulation simulation(seed);
    ASSERT_EQ(simulation.run_with_an_unreliable_worker(seed % 2 == 0), "")
        << "seed " << seed << "\n"
        << simulation.trace();
  }
}

TEST(Simulation, ATaskThatKillsWorkersFailsAlone) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Simulation simulation(seed);
    ASSERT_EQ(simulation.run_with_a_fatal_task(), "") << "seed " << seed << "\n"
                                                      << simulation.trace();
  }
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
