#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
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

// Decides which traces are exported. The default is the specification's parentbased_always_on.
struct Sampler {
  bool follows_parent = true;  // If a span has a parent, the parent's decision counts.
  double ratio = 1;            // The fraction of the other traces that is exported, from 0 to 1.

  // `is_parent_sampled` is nullopt for a root span. The same arguments give the same result in
  // every process. REQUIRES: trace_id has 32 hexadecimal digits.
  [[nodiscard]] bool samples(std::string_view trace_id,
                             std::optional<bool> is_parent_sampled) const;
};

}  // namespace zkp::cluster::tracing::otlp
