#pragma once

#include <prometheus/counter.h>
#include <prometheus/family.h>

#include "network/http/server.h"
#include "services/status/durations.h"
#include "services/status/metrics.h"

namespace zkp::services::gateway {

// Counts HTTP requests and measures their duration, for Prometheus. Thread-safe.
class RequestMetrics {
 public:
  void count(const network::http::Exchange& exchange);
  [[nodiscard]] status::Metrics metrics() const;

 private:
  prometheus::Family<prometheus::Counter> requests_{
      "zkp_http_requests_total", "HTTP responses, by route and status", {}};
  status::Durations durations_{"zkp_http_request_duration_seconds",
                               "Time from reading the request to sending the response, by route"};
};

}  // namespace zkp::services::gateway
