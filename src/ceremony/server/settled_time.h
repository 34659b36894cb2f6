#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

#include "base/time.h"

namespace zkp::ceremony::server {

// Follows the wall clock, but believes a jump forward only after it has lasted for a while.
class SettledTime {
 public:
  using Steady = std::chrono::steady_clock::time_point;
  static constexpr std::chrono::minutes kPatience{10};

  void observe(base::Time wall, Steady steady) {
    if (at(wall, steady) < wall) {
      if (!jumped_at_) jumped_at_ = steady;
      if (steady - *jumped_at_ < kPatience) return;
    }
    believed_ = Reading{wall, steady};
    jumped_at_.reset();
  }

  // Returns `wall`, or what it would be without a recent jump.
  [[nodiscard]] base::Time at(base::Time wall, Steady steady) const {
    constexpr std::chrono::seconds kTolerance(2);
    if (!believed_) return wall;
    const auto passed = std::chrono::duration_cast<base::Duration>(steady - believed_->steady);
    return std::min<base::Time>(wall, believed_->wall + passed + kTolerance);
  }

 private:
  struct Reading {
    base::Time wall;
    Steady steady;
  };
  std::optional<Reading> believed_;
  std::optional<Steady> jumped_at_;
};

}  // namespace zkp::ceremony::server
