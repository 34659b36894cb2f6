#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <queue>
#include <stop_token>
#include <thread>

namespace zkp::base {

// Runs jobs one after another with the lowest priority. Any thread.
class BackgroundThread {
 public:
  using Job = std::function<void(const std::stop_token& stop)>;

  BackgroundThread();
  // Asks the current job to stop, and waits for it. Drops the others.
  ~BackgroundThread();
  BackgroundThread(const BackgroundThread&) = delete;
  BackgroundThread& operator=(const BackgroundThread&) = delete;

  void add(Job job);

 private:
  void run(const std::stop_token& stop);

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::queue<Job> jobs_;
  std::jthread thread_;
};

}  // namespace zkp::base
