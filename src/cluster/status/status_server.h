#pragma once

#include <functional>
#include <memory>
#include <string>

#include "base/random.h"
#include "base/result.h"

// The HTTP server of a service without an API: /health and /ready for the service's supervisor,
// such as Kubernetes, and /metrics for Prometheus.
namespace zkp::cluster::status {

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
