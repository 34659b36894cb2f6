#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "cluster/gateway/access/access.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/tasks/result_writer.h"
#include "cluster/gateway/tasks/task_watch.h"

namespace zkp::cluster::gateway {

// Waits for many tasks at once. Notifications count the tasks down, so the store is asked only at
// the beginning, at the end, and once in each poll interval, with one query. Thread-safe.
class BatchWait {
 public:
  using TaskId = task::TaskId;
  using Reply = base::Result<io::http::Response>;
  static constexpr std::size_t kMaxTasks = 1000;
  static constexpr std::size_t kMemoryPerTask = 512;  // A waiting request needs this for each task.

  // REQUIRES: all of these objects outlive this one.
  struct Dependencies {
    store::TaskStore& store;
    ResultWriter::Sources results;
    LanePool& lanes;
    TaskWatch& watch;
    Access& access;
  };
  BatchWait(const Dependencies& deps, std::chrono::milliseconds poll_interval)
      : deps_(deps), poll_interval_(poll_interval) {}

  // Each task is in one of the members.
  struct Outcome {
    std::map<TaskId, nlohmann::ordered_json> ended;
    // `remaining` also has the tasks whose results are too large for one response with the others.
    std::vector<std::string> remaining, not_found;
  };
  // Waits until all tasks have ended, or `max_wait` has passed. Then it returns the response that
  // `respond` makes, off the I/O thread. REQUIRES: no id is given twice.
  io::http::Awaitable<Reply> wait(const Caller& caller, const std::vector<TaskId>& ids,
                                  std::chrono::milliseconds max_wait,
                                  std::function<io::http::Response(Outcome)> respond);

  // These two serve POST /api/v1/proofs/wait. parse_ids() leaves out repeated ids.
  static base::Result<std::vector<TaskId>> parse_ids(std::string_view body);
  io::http::Awaitable<Reply> serve(const Caller& caller, const std::vector<TaskId>& ids,
                                   std::chrono::milliseconds max_wait);

 private:
  // What is known of the tasks. One that is in neither member does not exist for the caller.
  struct Known {
    std::vector<TaskId> unfinished;
    std::map<TaskId, std::uint64_t> result_bytes_of_ended = {};
  };
  base::Status read_unfinished(const Caller& caller, Known& known,
                               TaskWatch::Watcher& watcher) const;
  [[nodiscard]] base::Result<Outcome> read_outcome(const Caller& caller,
                                                   const std::vector<TaskId>& ids,
                                                   const Known& known) const;

  const Dependencies deps_;
  const std::chrono::milliseconds poll_interval_;
};

}  // namespace zkp::cluster::gateway
