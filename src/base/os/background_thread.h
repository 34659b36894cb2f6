#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <queue>
#include <stop_token>
#include <thread>

namespace zkp::base {

// Runs jobs one after another with the lowest priority, on a thread that the first job starts.
// A job is left undone if memory or threads run out. Any thread.
class BackgroundThread {
 public:
  using Job = std::function<void(const std::stop_token& stop)>;

  BackgroundThread() = default;
  // Asks the current job to stop, and waits for it. Drops the others.
  ~BackgroundThread() = default;
  BackgroundThread(const BackgroundThread&) = delete;
  BackgroundThread& operator=(const BackgroundThread&) = delete;

  void add(Job job);

 private:
  void run(const std::stop_token& stop);

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::queue<Job> jobs_;
  std::jthread thread_;  // last, so that it ends first
};

}  // namespace zkp::base
