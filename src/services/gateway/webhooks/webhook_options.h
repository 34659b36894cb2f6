#pragma once

#include <chrono>

#include "services/gateway/webhooks/destinations.h"

namespace zkp::services::gateway {

// The settings of a gateway's webhooks. Without destinations, it delivers none.
struct WebhookOptions {
  WebhookDestinations destinations;
  std::chrono::milliseconds timeout{15'000};  // A receiver has this long to answer.
  // The webhooks are read at least this often, and progress is saved about as often.
  std::chrono::milliseconds poll_interval{1'000};
  // A gateway takes over a webhook whose holder has not renewed its lease for this long.
  std::chrono::milliseconds lease{10'000};
};

}  // namespace zkp::services::gateway
