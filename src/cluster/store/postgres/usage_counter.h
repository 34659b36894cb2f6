#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <thread>

#include "cluster/store/postgres/pool.h"

namespace zkp::cluster::store::postgres {

// Adds finished tasks to the usage tables. A transition only notes that its task has ended, so that
// transitions never wait for each other. It is thread-safe.
class UsageCounter {
 public:
  // REQUIRES: the pool outlives this object.
  explicit UsageCounter(Pool& pool) : pool_(pool) {}

  // Counts a limited number of tasks, and returns whether all are counted now. Call it before
  // reading the usage. After an error it returns false, so that a read-only database can be read.
  bool catch_up();
  // Starts a thread that counts every few seconds, so that catch_up() finds little to do.
  void keep_counting();

 private:
  // Counts a limited number of tasks, and returns whether the counts have caught up.
  base::Result<bool> count_some();
  void count_until(const std::stop_token& stop);

  Pool& pool_;
  // Counts wait for each other in the database anyway. Here they hold no connection meanwhile.
  std::mutex mutex_;
  std::atomic<std::uint64_t> counts_begun_ = 0;
  bool has_caught_up_ = false;  // This is the result of the latest catch_up().
  std::once_flag started_;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::store::postgres
