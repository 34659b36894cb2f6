#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include <openssl/types.h>

#include "base/bytes.h"
#include "base/crypto/trusted_cas.h"
#include "base/result.h"
#include "base/time.h"

// This module is the only user of libcurl. A Client waits for each response, and a Poster has many
// requests open at once. Both speak HTTP/1.1, with TLS 1.2 or later for https://.
namespace zkp::io::curl {

// Says how connections are made.
struct ConnectOptions {
  // Only the CAs in these places are trusted. An empty text names no place.
  base::TrustedCas cas = {};
  std::string cas_pem = {};  // These are certificates in memory, for a process in a sandbox.
  bool caches_cas = false;   // Otherwise each new connection reads the files again.
  std::string certificate_file = {}, key_file = {};  // The client's own, if it has them.
  bool uses_proxy = false;  // Whether https_proxy, http_proxy, all_proxy and no_proxy apply.
};

// Returns base::trusted_cas() without a file that cannot be read, which libcurl would not skip.
base::TrustedCas readable_cas();

// A part of a multipart/form-data body.
struct Part {
  std::string name;
  std::string content_type;
  std::string_view content;
};

// REQUIRES: the bytes of the body and of the parts outlive the request.
struct Outgoing {
  std::string method;
  std::string url;                        // Its path is sent as it is, with any "..".
  std::vector<std::string> headers = {};  // Each has the form "Name: value".
  std::string_view body = {};
  std::vector<Part> parts = {};  // If set, they replace `body`.
  // If set, this copies each piece of the body or the parts, and can fail. Parts need it.
  base::Status (*copy)(std::string_view piece, char* out) = nullptr;
  bool expects_continue = false;   // If true, the server may refuse a large body before it is sent.
  bool follows_redirects = false;  // No redirect leads from https:// to http://.

  // A longer body ends the transfer, unless it goes to the sink.
  std::size_t max_answer_bytes = 64 << 10;
  // If set, this gets the body of a response with a status of 2xx, piece by piece.
  std::function<base::Status(long status, base::ByteView piece)> sink = {};
  // If set, this gets the server's certificate while the body of a response arrives over TLS.
  std::function<void(const X509&)> on_certificate = {};

  base::Duration timeout;
  // The members from here on are only for a Client.
  // Unless it is 0, moving this many bytes restarts the timeout. The sink's time does not count.
  std::int64_t bytes_per_timeout = 0;
  std::function<void(double sent)> progress = {};  // `sent` is a fraction of the body.
  std::stop_token stop = {};
  // After a stop, the response to a body that was sent completely may still take this long.
  base::Duration timeout_after_stop{0};
};

// Says why a transfer did not reach its end.
struct TransferError {
  enum class Kind { unknown_host, no_connection, timed_out, bad_certificate, too_long, other };
  Kind kind = Kind::other;
  // This is libcurl's general text. Its detailed one can quote the URL or a proxy's password.
  const char* text = "";
  int system_error = 0;   // An errno, or 0.
  long verification = 0;  // For bad_certificate: one of OpenSSL's codes X509_V_ERR_*.
  long proxy_status = 0;  // The status with which a proxy has answered CONNECT, or 0.
};

// A response can have both a status and a failure: a server that refuses a request may close the
// connection before the body is sent.
struct Received {
  long status = 0;  // It is 0 if no response has begun.
  std::optional<TransferError> failure;
  std::map<std::string, std::string> headers;  // The names are in lower case.
  std::string body;
  // These are the values of the headers Date, Content-Length and Retry-After.
  std::optional<base::Time> date;
  std::int64_t content_length = -1;
  std::chrono::seconds retry_after{0};
};

}  // namespace zkp::io::curl
