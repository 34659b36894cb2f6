#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/time.h"
#include "services/gateway/requests/fingerprints.h"

namespace zkp::services::gateway {

// What the token of an application's visitor is for: to submit tasks for these circuits, and to follow
// them.
struct VisitorLimits {
  std::string visitor;                // the application's id for him, or a random one
  std::vector<std::string> circuits;  // names without sizes and versions
  std::string origin;                 // of the pages that may use the token
  std::uint64_t max_requests_per_second = 0;
  std::size_t max_request_bytes = 0;
  friend bool operator==(const VisitorLimits&, const VisitorLimits&) = default;
};

// What a token allows.
struct Grant {
  std::string key_id;  // the API key that issued the token; if it is revoked, the token ends, too
  base::Time end{};
  // nullopt for a session of the dashboard, which may do what its API key may do.
  std::optional<VisitorLimits> limits;
  friend bool operator==(const Grant&, const Grant&) = default;
};

// Tokens replace API keys in browsers, which cannot keep a key secret. They are signed, so all
// gateways of a cluster accept them, and none stores them. Immutable; any thread.
class Tokens {
 public:
  // REQUIRES: both outlive this object.
  Tokens(const Fingerprints& fingerprints, const base::Clock& clock)
      : fingerprints_(fingerprints), clock_(clock) {}

  [[nodiscard]] std::string issue(const Grant& grant) const;
  // nullopt if the token is not valid any more, or was not made by issue().
  [[nodiscard]] std::optional<Grant> read(std::string_view token) const;

 private:
  [[nodiscard]] std::string sign(std::string_view claim) const;

  const Fingerprints& fingerprints_;
  const base::Clock& clock_;
};

}  // namespace zkp::services::gateway
