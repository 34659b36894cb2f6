#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "io/http/message.h"

namespace zkp::io::http {

// Protects a server against other websites that use it through their visitors' browsers.
//
// A browser lets any website send requests to addresses that the visitor can reach, including
// loopback. This allows two attacks:
// - DNS rebinding: the website's own name resolves to this server's address, so its pages can read
//   the responses. Therefore requests must have a known Host.
// - Cross-site requests: a form can send a POST, although its page cannot read the response.
//   Therefore requests that change something must come from a page of this server, or from no page.
//
// With HTTPS, pages that came over HTTP do not count as pages of this server, because somebody in
// the network could have changed them. Pages of the origins on the CORS list may send any request
// and read the responses, but their cookies do not count (Request::is_cross_origin).
//
// Known hosts are IP addresses, `localhost` and names below it, and the hosts of the public URLs.
// The port is not compared, because proxies and port forwarding change it. The class is immutable
// and thread-safe.
class Sites {
 public:
  Sites() = default;
  // Each URL must be http://HOST[:PORT] or https://HOST[:PORT], and each origin must be written as
  // browsers send it: in lower case and without the default port. Anything else gives
  // `invalid_argument`. `only_https` says that the server uses TLS.
  static base::Result<Sites> from_urls(const std::vector<std::string>& public_urls,
                                       const std::vector<std::string>& cors_origins = {},
                                       bool only_https = false);

  // Returns an error response if the request has an unknown Host (421), or would change something
  // and comes from another website (403).
  [[nodiscard]] std::optional<Response> refusal(const Request& request) const;

  // Returns whether the request's Origin is on the CORS list. It is false for all other websites.
  [[nodiscard]] bool is_cross_origin(const Request& request) const;
  // Returns the response to a CORS preflight request, or nullopt for any other request.
  [[nodiscard]] std::optional<Response> preflight(const Request& request) const;
  // Adds the CORS headers, which let the page read the response if is_cross_origin(). With HTTPS,
  // it also adds Strict-Transport-Security for the hosts of the public URLs.
  void add_headers(const Request& request, Response& response) const;

 private:
  [[nodiscard]] bool is_public(const std::string& host) const;
  [[nodiscard]] bool knows_host(std::string_view authority) const;
  [[nodiscard]] bool is_own_page(const Request& request) const;

  std::vector<std::string> origins_;  // The public URLs as browsers write them.
  std::vector<std::string> hosts_;    // The host names in lower case, without a port.
  std::vector<std::string> cors_origins_;
  bool only_https_ = false;
};

}  // namespace zkp::io::http
