#pragma once

#include <chrono>
#include <cstddef>

#include "cluster/gateway/webhooks/destinations.h"

namespace zkp::cluster::gateway {

// The settings of a gateway's webhooks. Without destinations, it delivers none.
struct WebhookOptions {
  WebhookDestinations destinations;
  std::chrono::milliseconds timeout{15'000};  // A receiver has this long to answer.
  // The webhooks are read at least this often, and progress is saved about as often.
  std::chrono::milliseconds poll_interval{1'000};
  // A gateway takes over a webhook whose holder has not renewed its lease for this long.
  std::chrono::milliseconds lease{10'000};
  // Each webhook can have one delivery under way. Further ones share this many places, half of
  // which are kept for receivers that have just answered within an eighth of the timeout.
  std::size_t shared_places = 256;
};

}  // namespace zkp::cluster::gateway
