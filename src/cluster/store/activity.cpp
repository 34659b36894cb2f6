#include "cluster/store/activity.h"

namespace zkp::cluster::store {
namespace {

void add_all(const Durations& from, Durations& to) {
  for (const auto& [ms, count] : from) to[ms] += count;
}

std::int64_t ms_between(base::Time from, base::Time until) {
  return to_three_digits((until - from).count());
}

}  // namespace

std::int64_t to_three_digits(std::int64_t ms) {
  if (ms < 0) return 0;
  const std::int64_t unit = ms < 1'000 ? 1 : ms < 10'000 ? 10 : ms < 100'000 ? 100 : 1'000;
  return ms - ms % unit;
}

std::optional<std::int64_t> percentile(const Durations& durations, unsigned percent) {
  std::uint64_t all = 0, passed = 0;
  for (const auto& [ms, count] : durations) all += count;
  for (const auto& [ms, count] : durations) {
    passed += count;
    if (passed * 100 >= all * percent) return ms;
  }
  return std::nullopt;
}

void Activity::add(const Activity& other) {
  submitted += other.submitted;
  waiting += other.waiting;
  for (const auto& [type, circuit] : other.circuits) {
    Circuit& mine = circuits[type];
    mine.completed += circuit.completed;
    mine.failed += circuit.failed;
    add_all(circuit.prove_ms, mine.prove_ms);
  }
  add_all(other.latency_ms, latency_ms);
  add_all(other.left_queue, left_queue);
}

void add_task(const TaskTimes& task, const Interval& interval, Activity& activity) {
  const auto left_queue_at = task.started_at ? task.started_at : task.finished_at;
  (left_queue_at ? activity.left_queue[interval.step_of(*left_queue_at)] : activity.waiting) += 1;

  if (task.status == task::Status::failed) activity.circuits[task.circuit_type].failed += 1;
  if (task.status != task::Status::completed || !task.finished_at) return;
  Activity::Circuit& circuit = activity.circuits[task.circuit_type];
  circuit.completed += 1;
  activity.latency_ms[ms_between(task.created_at, *task.finished_at)] += 1;
  if (task.started_at) circuit.prove_ms[ms_between(*task.started_at, *task.finished_at)] += 1;
}

}  // namespace zkp::cluster::store
