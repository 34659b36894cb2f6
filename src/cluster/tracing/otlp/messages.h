#pragma once

#include <span>

#include "cluster/tracing/otlp/settings.h"
#include "cluster/tracing/otlp/span.h"
#include "opentelemetry/otlp_traces.pb.h"

// Converts spans to the messages of OTLP.
namespace zkp::cluster::tracing::otlp {

namespace wire = opentelemetry::proto::collector::trace::v1;

// With Protocol::http_json, the request is only valid after its conversion to JSON.
wire::ExportRequest write_request(const Settings& settings, std::span<const Span> spans);

}  // namespace zkp::cluster::tracing::otlp
