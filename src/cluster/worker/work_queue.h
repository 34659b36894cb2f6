#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <stop_token>
#include <utility>

namespace zkp::cluster::worker {

// A blocking first-in, first-out queue that hands work to threads. Thread-safe.
template <class Work>
class WorkQueue {
 public:
  void push(Work work) {
    {
      const std::lock_guard lock(mutex_);
      queue_.push_back(std::move(work));
    }
    changed_.notify_one();
  }

  // Blocks until there is work. Returns nothing once `stop` is requested and all work is taken.
  std::optional<Work> pop(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    if (!changed_.wait(lock, stop, [&] { return !queue_.empty(); })) return std::nullopt;
    Work work = std::move(queue_.front());
    queue_.pop_front();
    return work;
  }

 private:
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<Work> queue_;
};

}  // namespace zkp::cluster::worker
