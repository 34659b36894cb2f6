#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/time.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/gateway/requests/limiters.h"

namespace zkp::cluster::gateway {

// The limits of a token for a visitor, an application's end user. The visitor may submit tasks for
// the listed circuits, and read the status and the results of such tasks.
struct VisitorLimits {
  std::string visitor;                // The application chooses this id, or it is random.
  std::vector<std::string> circuits;  // The circuits' names, without sizes and versions.
  std::string origin;                 // Only pages of this origin may use the token.
  std::uint64_t max_requests_per_second = 0;
  std::size_t max_request_bytes = 0;
  friend bool operator==(const VisitorLimits&, const VisitorLimits&) = default;
};

struct Grant {
  std::string key_id;  // This API key issued the token. Revoking it invalidates the token.
  base::Time end{};    // The token expires at this time.
  // A session of the dashboard has no limits, and has all permissions of its API key.
  std::optional<VisitorLimits> limits;
  std::string session_id = {};  // It tells apart the sessions that expire at the same time.
  friend bool operator==(const Grant&, const Grant&) = default;
};

// Tokens replace API keys in browsers, which cannot keep a key secret. They are signed, so all
// gateways of a cluster accept them, and none stores them. This class is thread-safe.
class Tokens {
 public:
  // REQUIRES: the arguments outlive this object.
  Tokens(const Fingerprints& fingerprints, const base::Clock& clock)
      : fingerprints_(fingerprints), clock_(clock) {}

  [[nodiscard]] std::string issue(const Grant& grant) const;
  // Returns nullopt if the token has expired, or was not made by issue().
  [[nodiscard]] std::optional<Grant> read(std::string_view token) const;

 private:
  [[nodiscard]] std::string sign(std::string_view claim) const;

  const Fingerprints& fingerprints_;
  const base::Clock& clock_;
};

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
