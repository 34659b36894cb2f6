#pragma once

#include <prometheus/counter.h>
#include <prometheus/family.h>

#include "cluster/status/durations.h"
#include "cluster/status/metrics.h"
#include "io/http/server.h"

namespace zkp::cluster::gateway {

// Counts HTTP requests and measures their duration, for Prometheus. Thread-safe.
class RequestMetrics {
 public:
  void count(const io::http::Exchange& exchange);
  [[nodiscard]] status::Metrics metrics() const;

 private:
  prometheus::Family<prometheus::Counter> requests_{
      "zkp_http_requests_total", "HTTP responses, by route and status", {}};
  status::Durations durations_{"zkp_http_request_duration_seconds",
                               "Time from reading the request to sending the response, by route"};
};

}  // namespace zkp::cluster::gateway
