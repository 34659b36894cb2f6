#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/secret.h"
#include "base/time.h"
#include "cluster/tracing/otlp/span.h"

// Reads OpenTelemetry's environment variables
// (https://opentelemetry.io/docs/specs/otel/configuration/sdk-environment-variables/).
namespace zkp::cluster::tracing::otlp {

// The address of a collector. Errors do not quote an address, because it can contain a secret.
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

enum class Protocol : std::uint8_t { http_protobuf, http_json, grpc };
const char* name_of(Protocol protocol);

// The program that exports.
struct Service {
  std::string name = "zkp-network";
  std::string version, instance;
};

// The defaults are those of the specification.
struct Settings {
  Protocol protocol = Protocol::http_protobuf;
  CollectorUrl endpoint;
  std::map<std::string, base::SecretBytes> headers;
  // The paths of PEM files, or empty. Without a ca_file, the machine's CAs are trusted.
  std::string ca_file, certificate_file, key_file;
  bool uses_gzip = false;
  base::Duration request_timeout = std::chrono::seconds(10);
  base::Duration batch_timeout = std::chrono::seconds(30);  // It includes a batch's retries.
  base::Duration batch_delay = std::chrono::seconds(5);     // The wait for a batch to fill.
  std::size_t max_queued_spans = 2048, max_batch_spans = 512;
  Sampler sampler;
  Service service;
  Attributes resource;  // These describe the service, and include its name.
};

// Returns the value of an environment variable, or null if it is not set.
using Environment = std::function<const char*(const char* name)>;

// Returns nullopt unless an endpoint or the exporter "otlp" is set. A wrong number or choice is
// ignored with a warning, as the specification demands. A wrong endpoint, header or certificate
// file is an error, because no export could succeed. Neither kind of message contains a secret.
base::Result<std::optional<Settings>> read_settings(const Environment& environment,
                                                    const Service& service,
                                                    std::vector<std::string>& warnings);

}  // namespace zkp::cluster::tracing::otlp
