#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>

#include "base/result.h"
#include "base/secret.h"
#include "base/time.h"

// Signs S3 requests with AWS Signature Version 4. The functions are pure.
namespace zkp::io::s3 {

struct AccessKey {
  std::string key_id;
  base::SecretBytes secret_key;
  base::SecretBytes session_token;  // The token may be empty.

  // Returns `invalid_argument` if a key is missing, or if a value would break a header.
  static base::Result<AccessKey> make(std::string_view key_id, std::string_view secret_key,
                                      std::string_view session_token);
  // Parses the profile `default` of a file like ~/.aws/credentials, or the lines before a profile.
  static base::Result<AccessKey> parse(std::string_view file);
};

// Query parameters, or headers with lower-case names. They are not escaped.
using Fields = std::map<std::string, std::string>;

// Returns the text after the '?' of a URL, in the form that is signed.
std::string query_text(const Fields& query);

struct Signer {
  const AccessKey& credentials;
  std::string_view region;
  base::Time now;

  struct Request {
    std::string_view method;
    std::string path;  // REQUIRES: it needs no escapes.
    Fields query;
    Fields headers;  // The headers must include `host`.
  };
  // Returns all headers of the request, including `authorization`.
  [[nodiscard]] Fields signed_headers(Request request, base::ByteView body) const;
  // Returns a query with which anybody can make the request during `lifetime`.
  [[nodiscard]] std::string signed_query(Request request, std::chrono::seconds lifetime) const;
};

}  // namespace zkp::io::s3
