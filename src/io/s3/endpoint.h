#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <stop_token>
#include <string>

#include "base/bytes.h"
#include "base/result.h"
#include "io/curl/client.h"
#include "io/s3/address.h"
#include "io/s3/errors.h"
#include "io/s3/signature.h"

namespace zkp::io::s3 {

using Sink = std::function<base::Status(base::ByteView piece)>;

// Sends requests to one server, and keeps some connections open. It has no
// credentials, uses no proxy and follows no redirect. It is thread-safe.
class Endpoint {
 public:
  struct Options {
    Address address;
    std::string ca_file = {};  // If empty, the CAs that this machine trusts are used.
    // The timeout for connecting, for an answer, and for each MiB in either direction.
    std::chrono::milliseconds timeout{10'000};
    // The limit for a body that goes to no sink. A page of 1,000 of the longest keys is shorter.
    std::size_t max_answer_bytes = 8 << 20;
    std::string error_start = {};  // A prefix for error messages, to name a server other than S3.
  };
  // Loads libcurl and reads the CAs, so that both are done before the process enters a sandbox.
  static base::Result<std::shared_ptr<Endpoint>> open(Options options);

  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] const Address& address() const { return options_.address; }
  [[nodiscard]] base::Error error(const std::string& cause) const {
    return storage_error(options_.error_start + cause);
  }

  struct Request {
    std::string method;
    std::string target;  // The path and the query.
    Fields headers = {};
    base::ByteView body = {};
    Sink sink = {};  // If set, it gets the body of a successful response.
    unsigned timeout_factor = 1;
    std::stop_token stop = {};
  };
  // Returns a storage_error() if no complete answer arrives, an error of the sink, or `cancelled`.
  base::Result<S3Response> send(const Request& request);

 private:
  Endpoint(Options options, std::unique_ptr<curl::Client> client)
      : options_(std::move(options)), client_(std::move(client)) {}

  const Options options_;
  const std::unique_ptr<curl::Client> client_;
};

}  // namespace zkp::io::s3
