#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace zkp::io::curl {

// A URL of the form http[s]://HOST[:PORT][/PATH][?QUERY], as libcurl reads it. So a rule that
// checks these parts checks the place to which libcurl connects.
struct Url {
  // Loads libcurl. Fails with invalid_argument for any other form, such as one with a user or a
  // fragment. The message does not quote the text, which can contain a secret.
  static base::Result<Url> parse(std::string_view text);

  [[nodiscard]] std::string host_and_port() const;
  [[nodiscard]] std::string host_header() const;  // The scheme's default port is omitted.
  [[nodiscard]] std::string origin() const;       // The origin is written as browsers send it.
  [[nodiscard]] std::string url() const { return origin() + path + query; }

  bool https = false;
  std::string host;  // A name in lower case, or an IP address in its usual spelling, such as [::1].
  std::uint16_t port = 0;
  std::string path;   // The path begins with '/', and keeps its escapes and any "..".
  std::string query;  // The query is empty or begins with '?', and keeps its escapes.
};

}  // namespace zkp::io::curl
