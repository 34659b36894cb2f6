#pragma once

#include <chrono>

#include "cluster/store/accounts.h"
#include "zkp/v1/worker.pb.h"

namespace zkp::cluster::coordinator {

// Limits the background work that one connection can report to what a worker's two threads for it
// can have done, so that a faulty worker cannot inflate a bill at will. It is not thread-safe.
class BackgroundAllowance {
 public:
  using Clock = std::chrono::steady_clock;
  explicit BackgroundAllowance(Clock::time_point connected_at = Clock::now())
      : connected_at_(connected_at) {}
  // Shortens or removes the entries that exceed the allowance.
  void limit(v1::Heartbeat& heartbeat, Clock::time_point now = Clock::now());

 private:
  Clock::time_point connected_at_;
  base::Duration reported_{0};
};

// Adds the background work that a heartbeat reports to the usage of the projects, and blocks. It
// skips invalid entries. Work is lost after an error, because a retry could count it twice.
void count_background_work(const v1::Heartbeat& heartbeat, store::AccountStore& accounts,
                           base::Time now);

}  // namespace zkp::cluster::coordinator
