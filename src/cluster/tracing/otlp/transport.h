#pragma once

#include <memory>
#include <span>
#include <stop_token>
#include <string>

#include "cluster/tracing/otlp/settings.h"
#include "cluster/tracing/otlp/span.h"

namespace zkp::cluster::tracing::otlp {

// The maximum pause that a collector can ask for.
inline constexpr std::chrono::seconds kMaxRetryAfter = std::chrono::minutes(5);

// What has become of one request.
struct Delivery {
  // Why the request has failed, or empty if it has not. It contains no text from the collector,
  // which may quote the request's credentials.
  std::string failure;
  bool is_retryable = false;
  base::Duration retry_after{0};    // The pause that the collector has asked for.
  std::int64_t rejected_spans = 0;  // A collector can reject a part of a successful request.
};

// Sends requests to a collector, without a proxy. Only one thread may use it at a time.
class SpanTransport {
 public:
  virtual ~SpanTransport() = default;
  // Sends one request. It returns at once after `stop`.
  virtual Delivery send(std::span<const Span> spans, base::Duration timeout,
                        const std::stop_token& stop) = 0;
};

// Neither function connects yet. REQUIRES: `settings` outlives the transport.
base::Result<std::unique_ptr<SpanTransport>> open_http_transport(const Settings& settings);
std::unique_ptr<SpanTransport> open_grpc_transport(const Settings& settings);

}  // namespace zkp::cluster::tracing::otlp
