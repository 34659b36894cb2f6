#pragma once

#include <optional>
#include <string>

#include "base/trace.h"

namespace zkp::base {

// The client's span, to which a request belongs.
struct TraceParent {
  std::string span_id;      // The id has 16 hexadecimal digits.
  bool is_sampled = false;  // The client records this trace.
};

// Returns nullopt if there is no trace, or if Trace::make() has made it.
std::optional<TraceParent> parent_of(const Trace& trace);

}  // namespace zkp::base
