#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <unordered_map>
#include <vector>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>

#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// Wakes requests that wait for a task to change when the store sends a notification about it.
// A notification can be lost, so a request also reads the store again from time to time.
// Thread-safe.
class TaskWatch {
  struct Signal;

 public:
  // REQUIRES: the store outlives this object.
  explicit TaskWatch(store::Store& store);
  ~TaskWatch();

  // Receives the notifications about its tasks during its lifetime. Only its executor's strand may
  // use it. REQUIRES: the TaskWatch outlives this object.
  class Watcher {
   public:
    Watcher(TaskWatch& watch, std::vector<task::TaskId> ids, std::shared_ptr<Signal> signal);
    ~Watcher();
    Watcher(const Watcher&) = delete;
    Watcher& operator=(const Watcher&) = delete;

    // Returns when a notification has arrived since the last wait, or after `max_wait`.
    boost::asio::awaitable<void> wait(std::chrono::milliseconds max_wait);
    // Stops waiting for the end of a task, because a read has shown that it is over.
    void forget(const task::TaskId& id);

   private:
    TaskWatch& watch_;
    const std::vector<task::TaskId> ids_;
    const std::shared_ptr<Signal> signal_;
  };
  enum class WakeOn { any_change, end };
  std::unique_ptr<Watcher> watch(const task::TaskId& id, WakeOn wake_on,
                                 const boost::asio::any_io_executor& executor) {
    return watch_all({id}, wake_on, executor);
  }
  // With WakeOn::end, the watcher wakes only when all of the tasks have ended.
  std::unique_ptr<Watcher> watch_all(std::vector<task::TaskId> ids, WakeOn wake_on,
                                     const boost::asio::any_io_executor& executor);

  // Ends all waits, including later ones. The gateway calls this when it stops.
  void close();
  [[nodiscard]] bool closed() const { return closed_; }

 private:
  void on_notification(const store::Notification& notification);

  std::mutex mutex_;
  std::unordered_multimap<task::TaskId, std::shared_ptr<Signal>> signals_;
  std::atomic<bool> closed_ = false;
  // This member comes last, so that notifications stop before the others are destroyed.
  std::unique_ptr<store::Store::Subscription> subscription_;
};

}  // namespace zkp::cluster::gateway
