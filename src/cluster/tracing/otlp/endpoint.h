#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

// The address of a collector. Errors do not quote an address, because it can contain a secret.
namespace zkp::cluster::tracing::otlp {

struct CollectorUrl {
  std::string target;  // The URL for libcurl, or the target for gRPC.
  std::string origin;  // The address for logs, which has no path and no query.
  bool has_tls = false;
};

// Parses an http:// or https:// URL. If it is a base URL for all signals, /v1/traces is appended.
base::Result<CollectorUrl> parse_http_endpoint(std::string_view text, bool is_base);

// Parses such a URL, whose path is ignored, or a target of gRPC such as "collector:4317". Only the
// latter depends on `is_insecure`.
base::Result<CollectorUrl> parse_grpc_endpoint(std::string_view text, bool is_insecure);

}  // namespace zkp::cluster::tracing::otlp
