#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace zkp::network::s3 {

// The URL below which a network's objects are. It has the path style, https://HOST/BUCKET[/PREFIX],
// or the virtual-host style, https://BUCKET.HOST[/PREFIX]. Both request objects in the same way.
struct Address {
  bool https = false;
  std::string host;  // The host is in lower case, and an IPv6 address has brackets.
  unsigned port = 0;
  std::string path;  // The path is "/NAME" zero or more times, and needs no escapes.

  // Returns `invalid_argument` for a bad URL, without quoting it, as it can contain a password.
  static base::Result<Address> parse(std::string_view url);

  [[nodiscard]] std::string host_and_port() const;
  [[nodiscard]] std::string host_header() const;  // The scheme's default port is omitted.
  [[nodiscard]] std::string origin() const;       // The origin is the URL without its path.
  [[nodiscard]] std::string url() const { return origin() + path; }

  // These guess the style and the region from the URL, for when no setting gives them.
  [[nodiscard]] bool seems_virtual_host() const;
  [[nodiscard]] std::string likely_region() const;
};

// Returns whether the text can be a segment of a path without escaping.
bool is_plain_name(std::string_view text);

}  // namespace zkp::network::s3
