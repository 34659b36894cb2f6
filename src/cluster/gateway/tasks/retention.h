#pragma once

#include <chrono>
#include <mutex>
#include <optional>

#include "cluster/store/clock_store.h"

namespace zkp::cluster::gateway {

// Knows for how long the leader keeps finished tasks. Calls can block. Thread-safe.
class Retention {
 public:
  // REQUIRES: the store outlives this object.
  explicit Retention(store::ClockStore& store) : store_(store) {}

  // Returns nothing if no leader has stored it yet.
  [[nodiscard]] base::Result<std::optional<base::Duration>> get() const;

 private:
  store::ClockStore& store_;
  mutable std::mutex mutex_;
  mutable std::optional<base::Duration> known_;
  mutable std::chrono::steady_clock::time_point known_until_;
};

}  // namespace zkp::cluster::gateway
