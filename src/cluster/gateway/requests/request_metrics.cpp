#include "cluster/gateway/requests/request_metrics.h"

namespace zkp::cluster::gateway {

void RequestMetrics::count(const io::http::Exchange& exchange) {
  // Labels never contain text from the client. All requests without a route get the same label.
  const bool matched = !exchange.route.empty();
  const std::string method(matched ? exchange.method : "any");
  const std::string route(matched ? exchange.route : "none");
  requests_.Add({{"method", method}, {"route", route}, {"status", std::to_string(exchange.status)}})
      .Increment();
  durations_.observe(exchange.duration, {{"method", method}, {"route", route}});
}

status::Metrics RequestMetrics::metrics() const {
  status::Metrics metrics;
  metrics.add(requests_.Collect());
  metrics.add(durations_.collect());
  return metrics;
}

}  // namespace zkp::cluster::gateway
