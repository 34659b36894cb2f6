#pragma once

#include <vector>

#include <prometheus/counter.h>
#include <prometheus/family.h>

#include "base/log/log.h"
#include "cluster/store/store.h"

namespace zkp::cluster::coordinator {

// Logs and counts the outcomes of tasks. Thread-safe.
class EndedTasks {
 public:
  EndedTasks();

  // `task` holds the log fields that identify the task.
  void completed(const base::LogFields& task, const task::WorkerId& worker);
  void failed(const base::LogFields& task, const task::Failure& failure);
  // Records tasks that one call of the store has marked as failed. It reads why from the store.
  void failed(const std::vector<task::TaskId>& ids, store::TaskStore& store);

  [[nodiscard]] std::vector<prometheus::MetricFamily> collect() const { return counts_.Collect(); }

 private:
  void count(const char* outcome) { counts_.Add({{"outcome", outcome}}).Increment(); }

  prometheus::Family<prometheus::Counter> counts_;
};

}  // namespace zkp::cluster::coordinator
