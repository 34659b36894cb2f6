#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "io/curl/url.h"

// The URLs of webhooks, and the places that the operator allows them to name.
namespace zkp::cluster::gateway {

// Accepts only URLs whose path all servers read in the same way.
// Fails with invalid_argument, and a message that does not repeat the text.
base::Result<io::curl::Url> parse_webhook_url(std::string_view text);

// A destination is a URL without a query. It allows the URLs with the same origin whose paths begin
// with the segments of its path. A default object allows nothing.
class WebhookDestinations {
 public:
  static base::Result<WebhookDestinations> parse(const std::vector<std::string>& urls);

  [[nodiscard]] bool empty() const { return allowed_.empty(); }
  [[nodiscard]] bool allows(std::string_view url) const;

 private:
  std::vector<io::curl::Url> allowed_;
};

// The settings of a gateway's webhooks. Without destinations, it delivers none.
struct WebhookOptions {
  WebhookDestinations destinations;
  std::chrono::milliseconds timeout{15'000};  // A receiver has this long to answer.
  // The webhooks are read at least this often, and progress is saved about as often.
  std::chrono::milliseconds poll_interval{1'000};
  // A gateway takes over a webhook whose holder has not renewed its lease for this long.
  std::chrono::milliseconds lease{10'000};
  // Each webhook can have one delivery under way. Further ones share this many places. A quarter
  // is kept for receivers that have just answered within an eighth of the timeout, and another
  // quarter for those and for new tasks that pass hanging deliveries.
  std::size_t shared_places = 256;
};

}  // namespace zkp::cluster::gateway
