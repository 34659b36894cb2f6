#pragma once

#include <optional>
#include <string_view>

namespace zkp::cluster::tracing::otlp {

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
