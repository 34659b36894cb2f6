#pragma once

#include <functional>
#include <stop_token>

#include "base/os/forks.h"

namespace zkp::base {

// Runs jobs one after another at the lowest priority, on a thread that starts with the first job. A
// job is dropped if memory or threads run out. The child of a fork() has none of its parent's
// jobs, and starts a thread of its own. This class is thread-safe.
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
  PerProcess<State> state_;
};

}  // namespace zkp::base
