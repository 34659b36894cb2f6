#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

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

// Limits the number of concurrent activities, in total and for each owner, so that no owner can
// take all permits. It never blocks. Thread-safe.
class Permits {
 public:
  struct Limits {
    std::size_t all = SIZE_MAX, per_owner;
  };
  explicit Permits(const Limits& limits) : limits_(limits) {}

  // A permit is released with its last copy. REQUIRES: the Permits object outlives its permits.
  using Permit = std::shared_ptr<void>;
  // Returns null if a limit is reached.
  Permit try_take(const std::string& owner) {
    const std::lock_guard lock(mutex_);
    const auto taken = taken_by_owner_.find(owner);
    if (all_ >= limits_.all ||
        (taken != taken_by_owner_.end() && taken->second >= limits_.per_owner)) {
      return nullptr;
    }
    ++all_;
    ++taken_by_owner_[owner];
    return {this, [this, owner](void*) { give_back(owner); }};
  }

 private:
  void give_back(const std::string& owner) {
    const std::lock_guard lock(mutex_);
    --all_;
    const auto taken = taken_by_owner_.find(owner);
    if (--taken->second == 0) taken_by_owner_.erase(taken);
  }

  const Limits limits_;
  std::mutex mutex_;
  std::size_t all_ = 0;
  std::map<std::string, std::size_t> taken_by_owner_;  // No count is 0.
};

}  // namespace zkp::cluster::gateway
