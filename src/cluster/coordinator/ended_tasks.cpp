#include "cluster/coordinator/ended_tasks.h"

namespace zkp::cluster::coordinator {
namespace {

constexpr const char* kCompleted = "completed";

}  // namespace

// All counters exist from the start. Otherwise Prometheus would miss the first increment of each.
EndedTasks::EndedTasks()
    : counts_("zkp_tasks_ended_total", "Tasks that this coordinator has ended, by outcome", {}) {
  counts_.Add({{"outcome", kCompleted}});
  for (const auto code : task::kFailureCodes) {
    counts_.Add({{"outcome", name_of(code)}});
  }
}

void EndedTasks::completed(const base::LogFields& task, const task::WorkerId& worker) {
  base::log_info(task, "Task completed by worker {}", worker.value);
  count(kCompleted);
}

void EndedTasks::failed(const base::LogFields& task, const task::Failure& failure) {
  base::log_info(task, "Task failed: {}: {}", name_of(failure.code), failure.message);
  count(name_of(failure.code));
}

void EndedTasks::failed(const std::vector<task::TaskId>& ids, store::TaskStore& store) {
  for (const auto& id : ids) {
    const auto task = store.find(id);
    if (task.ok() && task->failure) failed(log_fields(*task), *task->failure);
  }
}

}  // namespace zkp::cluster::coordinator
