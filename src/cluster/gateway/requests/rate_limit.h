#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <mutex>

namespace zkp::cluster::gateway {

// A token bucket that allows `per_second` requests in each second, even in one burst. The value 0
// means that there is no limit. Thread-safe.
class RateLimit {
 public:
  using Clock = std::chrono::steady_clock;

  RateLimit(std::uint64_t per_second, Clock::time_point now)
      : per_second_(static_cast<double>(per_second)), allowed_(per_second_), updated_at_(now) {}

  // Returns whether a request is allowed now, and counts it if so.
  bool try_acquire(Clock::time_point now) {
    if (per_second_ == 0) return true;
    const std::lock_guard lock(mutex_);
    now = std::max(now, updated_at_);
    const std::chrono::duration<double> passed = now - updated_at_;
    allowed_ = std::min(per_second_, allowed_ + passed.count() * per_second_);
    updated_at_ = now;
    if (allowed_ < 1) return false;
    allowed_ -= 1;
    return true;
  }
  // Refunds a request that was counted but not made.
  void give_back() {
    const std::lock_guard lock(mutex_);
    allowed_ = std::min(per_second_, allowed_ + 1);
  }

 private:
  const double per_second_;
  std::mutex mutex_;
  double allowed_;  // The requests that were left in the bucket at the time updated_at_.
  Clock::time_point updated_at_;
};

}  // namespace zkp::cluster::gateway
