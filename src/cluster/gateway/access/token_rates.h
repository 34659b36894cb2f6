#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "cluster/gateway/access/tokens.h"
#include "cluster/gateway/requests/rate_limit.h"

namespace zkp::cluster::gateway {

// Holds the rate limit of each token that is in use at this gateway. Thread-safe.
class TokenRates {
 public:
  // REQUIRES: `grant` belongs to the token, has limits, and has not expired at `now`.
  std::shared_ptr<RateLimit> rate_of(const std::string& token, const Grant& grant, base::Time now) {
    const std::lock_guard lock(mutex_);
    const auto clock_now = RateLimit::Clock::now();
    auto used = used_.find(token);
    if (used == used_.end()) {
      if (used_.size() >= remove_at_) remove_ended(now);
      used = used_.try_emplace(token, grant, clock_now).first;
    }
    return used->second.rate;
  }

 private:
  struct Used {
    Used(const Grant& grant, RateLimit::Clock::time_point now)
        : end(grant.end),
          rate(std::make_shared<RateLimit>(grant.limits->max_requests_per_second, now)) {}
    base::Time end;
    std::shared_ptr<RateLimit> rate;
  };

  // Removes expired tokens. It runs only when the map has doubled, for a constant amortized cost.
  void remove_ended(base::Time now) {
    std::erase_if(used_, [&](const auto& entry) { return entry.second.end <= now; });
    remove_at_ = 2 * used_.size() + kFewTokens;
  }

  static constexpr std::size_t kFewTokens = 1000;

  std::mutex mutex_;
  std::map<std::string, Used> used_;
  std::size_t remove_at_ = kFewTokens;  // Expired tokens are removed at this size of used_.
};

}  // namespace zkp::cluster::gateway
