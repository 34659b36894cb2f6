#include "cluster/tracing/otlp/span.h"

#include <charconv>
#include <cmath>

namespace zkp::cluster::tracing::otlp {

bool Sampler::samples(std::string_view trace_id, std::optional<bool> is_parent_sampled) const {
  if (follows_parent && is_parent_sampled) return *is_parent_sampled;
  // Only the last 56 bits of an id have to be random. OpenTelemetry's consistent sampling keeps the
  // traces in which they are highest.
  constexpr int kRandomBits = 56;
  const std::string_view digits = trace_id.substr(trace_id.size() - kRandomBits / 4);
  std::uint64_t randomness = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), randomness, 16);
  const auto kept = static_cast<std::uint64_t>(std::ldexp(ratio, kRandomBits));
  return randomness >= (std::uint64_t{1} << kRandomBits) - kept;
}

}  // namespace zkp::cluster::tracing::otlp
