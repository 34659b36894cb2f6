#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <list>
#include <map>
#include <mutex>
#include <thread>

#include "cluster/store/store.h"
#include "io/http/wakeup.h"

namespace zkp::cluster::gateway {

// Wakes the requests that wait for a project's stream to grow. Notifications do not name a project,
// so one thread asks the store for the heads of all awaited streams, and a request is never woken
// by another project's task. While nobody waits, it asks nothing. Thread-safe.
class StreamWatch {
 public:
  // Without notifications, the heads are read every `poll_interval`.
  // Each request that is woken reads the store, so its project then rests for `rest_per_reader`.
  // REQUIRES: the store lives until close() has returned.
  StreamWatch(store::Store& store, std::chrono::milliseconds poll_interval,
              std::chrono::milliseconds rest_per_reader = std::chrono::milliseconds(5));

  // Returns true once the stream's head is not `position`, or false after `max_wait` or close().
  boost::asio::awaitable<bool> wait(const statement::ProjectId& project, std::uint64_t position,
                                    std::chrono::milliseconds max_wait);

  // Ends all waits, including later ones, and the thread.
  void close();
  [[nodiscard]] bool closed() const { return closed_; }

 private:
  struct Waiter {
    statement::ProjectId project;
    std::uint64_t position;
    std::weak_ptr<io::http::Wakeup> wakeup;  // It expires when the wait ends.
  };
  void run(const std::stop_token& stop);
  // Returns the number of projects that it has asked for.
  std::size_t wake_waiters();

  store::ResultStore& store_;
  const std::chrono::milliseconds poll_interval_, rest_per_reader_;
  // Only the thread uses this map.
  std::map<statement::ProjectId, std::chrono::steady_clock::time_point> resting_until_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::list<Waiter> waiters_;
  bool should_read_ = false;
  std::atomic<bool> closed_ = false;
  // These two use the other members, so they come last.
  std::unique_ptr<store::Store::Subscription> subscription_;
  std::jthread thread_;
};

}  // namespace zkp::cluster::gateway
