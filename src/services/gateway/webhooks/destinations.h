#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

// The URLs of webhooks, and the places that the operator allows them to name.
namespace zkp::services::gateway {

struct WebhookUrl {
  std::string
      origin;         // The scheme and the host in lower case, and a port unless it is the default.
  std::string path;   // It begins with a slash.
  std::string query;  // It is empty, or begins with a question mark.

  [[nodiscard]] std::string to_string() const { return origin + path + query; }
  // Accepts only URLs that all parsers and servers read in the same way. Fails with
  // invalid_argument, and a message that does not repeat the text.
  static base::Result<WebhookUrl> parse(std::string_view text);
};

// A destination is a URL without a query. It allows the URLs with the same origin whose paths begin
// with the segments of its path. A default object allows nothing.
class WebhookDestinations {
 public:
  static base::Result<WebhookDestinations> parse(const std::vector<std::string>& urls);

  [[nodiscard]] bool empty() const { return allowed_.empty(); }
  [[nodiscard]] bool allows(std::string_view url) const;

 private:
  std::vector<WebhookUrl> allowed_;
};

}  // namespace zkp::services::gateway
