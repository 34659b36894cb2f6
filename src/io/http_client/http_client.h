#pragma once

#include <fcntl.h>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <unistd.h>
#include <vector>

#include "base/bytes.h"
#include "base/os/descriptor.h"
#include "base/result.h"
#include "base/time.h"
#include "io/curl/request.h"

// Sends requests to a gateway. They go through the proxy in https_proxy, http_proxy or
// all_proxy, unless the host is this machine or is listed in no_proxy.
namespace zkp::io {

struct HttpServer {
  // Fails with invalid_argument unless the text is http[s]://HOST[:PORT][/PATH].
  static base::Result<HttpServer> parse(const std::string& text);

  std::string url;  // The URL has no trailing slash.
  bool https = false, is_this_machine = false;
  std::string key = {};     // The API key, if there is one.
  std::string advice = {};  // For a server that is no gateway: what to do if it does not answer.
};

using curl::Part;  // REQUIRES: its content outlives the request.

// Holds what a response reveals about the server, apart from the answer.
struct ServerFacts {
  std::optional<base::Time> clock;            // The server's current time, to within 1 s.
  std::optional<base::Time> certificate_end;  // When the HTTPS certificate expires.
};

struct HttpRequest {
  std::string method = "GET";
  std::string target = {};       // The path and the query.
  std::string body = {};         // The body is JSON, or empty.
  std::vector<Part> parts = {};  // If set, they replace `body`, as multipart/form-data.
  std::string_view bytes = {};   // If set, they replace `body`, as application/octet-stream.
  std::string idempotency_key = {};
  bool can_repeat = false;  // If true, it is retried without an idempotency key, and after 429.
  int timeout_s = 30;       // The maximum time without progress.
  std::stop_token stop = {};
  // If set, a stop request still waits up to 5 s for the answer to a request that was sent
  // completely. This suits requests that create something whose name is in the answer.
  bool needs_answer = false;
  std::function<void(double sent)> progress = {};  // `sent` is a fraction of the body.
  ServerFacts* facts = nullptr;                    // If set, a response fills it in.
  std::vector<std::string> headers = {};           // Each has the form "Name: value".
  bool follows_redirects = false;                  // Only a request without secrets may set this.
  // If set, this gets the body of a response with a status below 300, piece by piece and of any
  // size. If it fails, so does the request.
  std::function<base::Status(long status, base::ByteView piece)> sink = {};
};

struct HttpResponse {
  long status = 0;
  std::string body;
  std::string idempotency_key = {};  // A gateway repeats that of the request.
};

// Sends the request on a new connection. The errors are:
//   unavailable        there is no response
//   permission_denied  the certificate is not from one of base::trusted_cas(), or a proxy refuses
//   cancelled          after a stop request
base::Result<HttpResponse> send_request(const HttpServer& server, const HttpRequest& request);

// Copies bytes that may be in a mapped file, and returns false if the file was truncated. They pass
// through a pipe, because the kernel then reports an error where memcpy() would get SIGBUS.
// process_vm_readv() would do that too, but many containers forbid it.
[[nodiscard]] inline bool guarded_copy(std::string_view bytes, void* out) {
  char* to = static_cast<char*>(out);
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0)
    return bytes.copy(to, bytes.size()) == bytes.size();
  const base::Descriptor reader(ends[0]), writer(ends[1]);
  while (!bytes.empty()) {
    const ssize_t written = ::write(writer.get(), bytes.data(), bytes.size());
    if (written <= 0) return false;
    const auto count = static_cast<std::size_t>(written);
    if (::read(reader.get(), to, count) != written) return false;
    bytes.remove_prefix(count);
    to += count;
  }
  return true;
}

inline base::Error file_became_shorter() {
  return {base::ErrorCode::conflict, "a file became shorter while it was sent"};
}

}  // namespace zkp::io
