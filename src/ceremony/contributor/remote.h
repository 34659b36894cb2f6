#pragma once

#include <nlohmann/json.hpp>

#include "ceremony/public_files.h"
#include "io/http_client/http_client.h"

namespace zkp::ceremony::contributor {

// A link as people get it: the address of a ceremony or of one of its pages, and perhaps an
// invitation after '#'.
struct CeremonyLink {
  // Accepts what mail and chats put around a link. Fails with invalid_argument, and never quotes it.
  static base::Result<CeremonyLink> parse(std::string_view text);
  static bool is_link(std::string_view text);

  std::string url;  // It has no trailing slash.
  std::string token;
};

// Sends requests to the server of a ceremony. It is thread-safe.
class RemoteCeremony {
 public:
  // `headers` are added to each request, for the login of a proxy. Fails with invalid_argument.
  static base::Result<RemoteCeremony> open(const std::string& url,
                                           std::vector<std::string> headers);

  [[nodiscard]] const io::HttpServer& server() const { return server_; }
  // From now on, a 404 that is not the coordinator's is a proxy's during a restart, and may pass.
  void expect_coordinator() { has_coordinator_ = true; }

  // Sends the request once, and returns the body. A status of 300 or more is an error:
  //   unavailable, resource_exhausted   it may pass: no response, 5xx, 408 or 429
  //   conflict, too_large, not_found    409, 413 and 404
  //   permission_denied                 401 and 403
  //   invalid_argument                  all others
  base::Result<std::string> send(io::HttpRequest request) const;
  // Does the same, and fails with invalid_argument unless the body is a JSON object.
  base::Result<nlohmann::json> call(io::HttpRequest request) const;

  // Returns a function that downloads files into the folder for temporary files, also from a static
  // web server. An interrupted download goes on. REQUIRES: this object and `job` outlive it.
  [[nodiscard]] OpenPublicFile files(const prover::Job& job) const;

 private:
  base::Result<base::MappedFile> download(const std::string& name, std::uint64_t max_bytes,
                                          const prover::Job& job) const;

  io::HttpServer server_;
  std::vector<std::string> headers_;
  bool has_coordinator_ = false;
};

// Returns whether a later request may succeed.
bool may_pass(const base::Error& error);

// Pauses between attempts, a little longer each time, and gives up after a while.
class Patience {
 public:
  explicit Patience(base::Duration limit) : limit_(limit) {}

  // Returns `error` if the limit is over, and cancelled after a stop request.
  base::Status pause(const base::Error& error, const std::stop_token& stop);
  void reset() { failures_ = 0; }

 private:
  const base::Duration limit_;
  unsigned failures_ = 0;
  std::chrono::steady_clock::time_point first_failure_;
};

// Returns false after a stop request.
bool sleep_unless_stopped(base::Duration time, const std::stop_token& stop);

}  // namespace zkp::ceremony::contributor
