#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <mutex>
#include <stop_token>
#include <string>

#include "base/os/background_thread.h"

namespace zkp::cluster::worker {

// Gets the CPU time of a finished or stopped background job. Several threads may call it at once.
using OnBackgroundWork = std::function<void(
    const std::string& project, const std::string& circuit_id, std::chrono::milliseconds)>;

// Runs the background jobs of all projects one after another, at the lowest priority. The next job
// is the first one of the project that has held the thread for the least time. So a project whose
// jobs are long delays another project by one job, however many it has. Thread-safe.
class FairJobs {
 public:
  using Clock = std::chrono::steady_clock;
  explicit FairJobs(OnBackgroundWork on_work, std::function<Clock::time_point()> now = Clock::now)
      : on_work_(std::move(on_work)), now_(std::move(now)) {}

  struct Job {
    std::string id, project, circuit;
    base::BackgroundThread::Job run;  // It must do all its work on the calling thread.
  };
  void add(Job job);
  // Drops the jobs with this id that have not begun.
  void remove(const std::string& id);

 private:
  void run_all(const std::stop_token& stop);
  void run(const Job& job, const std::stop_token& stop) const;
  [[nodiscard]] Clock::duration used_by(const std::string& project) const;

  const OnBackgroundWork on_work_;
  const std::function<Clock::time_point()> now_;
  std::mutex mutex_;
  std::list<Job> jobs_;
  bool is_running_ = false;
  // A project saves no time while it has no jobs: it counts as having used at least `level_`, which
  // is what the latest job's project had used before it. `used_` has the projects above that.
  Clock::duration level_{};
  std::map<std::string, Clock::duration> used_;
  base::BackgroundThread thread_;  // The thread uses all other members, so it comes last.
};

}  // namespace zkp::cluster::worker
