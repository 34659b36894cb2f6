#pragma once

#include <functional>
#include <memory>
#include <stop_token>

namespace zkp::base {

// Runs jobs one after another with the lowest priority, on a thread that the first job starts.
// A job is left undone if memory or threads run out, and in the child of a fork() that has lost
// the thread. Any thread.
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
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace zkp::base
