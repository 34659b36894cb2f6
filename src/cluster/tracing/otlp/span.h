#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>

#include "base/time.h"

// This module exports spans to a collector with the OpenTelemetry Protocol, OTLP
// (https://opentelemetry.io/docs/specs/otlp/). It knows nothing of tasks.
namespace zkp::cluster::tracing::otlp {

// REQUIRES: all texts are UTF-8.
using Attributes = std::map<std::string, std::variant<std::string, std::int64_t, bool>>;

// An operation that has ended.
struct Span {
  enum class Kind : std::uint8_t { internal = 1, consumer = 5 };  // These are OTLP's numbers.

  std::string trace_id;   // A trace's id has 32 hexadecimal digits.
  std::string span_id;    // A span's id has 16 hexadecimal digits.
  std::string parent_id;  // It is empty for a root span.
  std::string name;
  Kind kind = Kind::internal;
  base::Time start, end;
  Attributes attributes;
  std::string error;  // The kind of failure, or empty if the operation has not failed.
  friend bool operator==(const Span&, const Span&) = default;
};

}  // namespace zkp::cluster::tracing::otlp
