#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace zkp::cluster::gateway {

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
