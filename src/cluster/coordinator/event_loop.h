#pragma once

#include <chrono>
#include <functional>
#include <memory>

namespace zkp::cluster::coordinator {

// Runs callbacks and provides the time. All state of a coordinator belongs to one thread, the loop.
// Blocking calls run on other threads, and post their results to the loop. Simulations have their
// own implementation, with virtual time and a seeded order. Thread-safe.
class EventLoop {
 public:
  using Task = std::function<void()>;
  using Moment = std::chrono::steady_clock::time_point;

  virtual ~EventLoop() = default;
  // Runs the task on the loop, after those that were posted before.
  virtual void post(Task task) = 0;
  virtual void after(std::chrono::milliseconds delay, Task task) = 0;
  // A lane is a thread pool for one kind of blocking call. Calls in `watch` therefore start even if
  // all calls in `work` are waiting for the store.
  enum class Lane {
    work,    // This lane calls the store.
    proofs,  // This lane verifies proofs. Concurrent verifications are batched.
    files,   // This lane removes files, one call at a time.
    watch,   // This lane checks the store's and the cluster's health.
  };
  virtual void run_blocking(Lane lane, Task call) = 0;
  // Returns the time of a monotonic clock.
  [[nodiscard]] virtual Moment now() const = 0;
  // Runs the tasks that have been posted so far, and then waits for the blocking calls that have
  // already started. It is safe to call this twice.
  virtual void stop() = 0;
};

// Starts an event loop with one thread for the loop and a thread pool for each lane.
[[nodiscard]] std::unique_ptr<EventLoop> start_threads();

}  // namespace zkp::cluster::coordinator
