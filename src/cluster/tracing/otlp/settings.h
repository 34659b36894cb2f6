#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/secret.h"
#include "base/time.h"
#include "cluster/tracing/otlp/endpoint.h"
#include "cluster/tracing/otlp/sampler.h"
#include "cluster/tracing/otlp/span.h"

// Reads OpenTelemetry's environment variables
// (https://opentelemetry.io/docs/specs/otel/configuration/sdk-environment-variables/).
namespace zkp::cluster::tracing::otlp {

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
