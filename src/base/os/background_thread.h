#pragma once

#include <functional>
#include <memory>
#include <stop_token>

namespace zkp::base {

// Runs jobs one after another at the lowest priority, on a thread that starts with the first job. A
// job is dropped if memory or threads run out, and in the child of a fork(), which does not inherit
// the thread. This class is thread-safe.
class BackgroundThread {
 public:
  using Job = std::function<void(const std::stop_token& stop)>;

  BackgroundThread();
  // Asks the current job to stop, and waits for it. Queued jobs are dropped.
  ~BackgroundThread();
  BackgroundThread(const BackgroundThread&) = delete;
  BackgroundThread& operator=(const BackgroundThread&) = delete;

  void add(Job job);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace zkp::base
