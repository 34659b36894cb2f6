#pragma once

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

}  // namespace zkp::cluster::gateway
