#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string>

#include "base/random.h"
#include "base/result.h"
#include "io/http/message.h"

// The HTTP server of a service without an API: /health and /ready for the service's supervisor,
// such as Kubernetes, and /metrics for Prometheus.
namespace zkp::cluster::status {

// Logs why a program is not ready, once for each change and not for each probe. Thread-safe.
class ReadinessLog {
 public:
  // Returns the response to a readiness probe with this result. `details` of an error are logged
  // but not sent. An error with details or a base::Reason is a warning, any other is information.
  io::http::Response answer(base::Result<io::http::Response> result,
                            const io::http::Request& request, const std::string& details = "");

 private:
  std::mutex mutex_;
  std::string reason_;  // The last probe has failed for this reason, unless it is empty.
};

// The callbacks that produce the pages. They run on the server's threads.
struct StatusPages {
  // `health` returns JSON for as long as the process runs. `ready` may block, and returns JSON or
  // the reason why the service cannot work.
  std::function<std::string()> health;
  std::function<base::Result<std::string>()> ready;
  std::function<std::string()> metrics;
};

class StatusServer {
 public:
  struct Options {
    std::string listen;  // A HOST:PORT. Port 0 selects any free port.
  };
  // REQUIRES: `random` and everything that `pages` use outlive the server.
  static base::Result<std::unique_ptr<StatusServer>> start(const Options& options,
                                                           StatusPages pages, base::Random& random);
  virtual ~StatusServer() = default;  // The destructor stops the server.

  // Returns HOST:PORT, with the port that is actually in use.
  [[nodiscard]] virtual std::string address() const = 0;
};

}  // namespace zkp::cluster::status
