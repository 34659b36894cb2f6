#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "io/curl/url.h"

namespace zkp::io::s3 {

// The URL below which a network's objects are. It has the path style, https://HOST/BUCKET[/PREFIX],
// or the virtual-host style, https://BUCKET.HOST[/PREFIX]. Both request objects in the same way.
// Its path is "/NAME" zero or more times and needs no escapes, and it has no query.
struct Address : curl::Url {
  // Returns `invalid_argument` for a bad URL, without quoting it, as it can contain a password.
  static base::Result<Address> parse(std::string_view text);

  // These guess the style and the region from the URL, for when no setting gives them.
  [[nodiscard]] bool seems_virtual_host() const;
  [[nodiscard]] std::string likely_region() const;
};

// Returns whether the text can be a segment of a path without escaping.
bool is_plain_name(std::string_view text);

}  // namespace zkp::io::s3
