#pragma once

#include <atomic>

#include "base/time.h"
#include "network/store/store.h"
#include "services/coordinator/event_loop.h"
#include "services/status/durations.h"

namespace zkp::services::coordinator {

// A clock that follows the store's time. All coordinators schedule by it, so that a machine with a
// wrong clock does not end tasks too early. Between readings, it advances with the time of the
// event loop. Thread-safe.
class StoreClock final : public base::Clock {
 public:
  // REQUIRES: the arguments outlive this object.
  StoreClock(network::store::Store& store, const EventLoop& loop) : store_(store), loop_(loop) {}

  // Asks the store for its time, and blocks until it answers.
  base::Status read();
  // REQUIRES: read() has succeeded once.
  [[nodiscard]] base::Time now() const override;
  // Returns a histogram of how long the successful calls of read() took.
  [[nodiscard]] const status::Durations& latency() const { return latency_; }

 private:
  [[nodiscard]] std::chrono::microseconds loop_time() const;

  network::store::Store& store_;
  const EventLoop& loop_;
  status::Durations latency_{"zkp_store_latency_seconds",
                             "Time until the database answers a small query"};
  std::atomic<base::Time> loop_start_{};  // The store's time at loop time zero.
};

}  // namespace zkp::services::coordinator
