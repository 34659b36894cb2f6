#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "base/random.h"

namespace zkp::base {

// Identifies the client request that some work belongs to. It holds the header `traceparent` of W3C
// Trace Context (https://www.w3.org/TR/trace-context/), version 00. The network passes the
// client's header on unchanged. parent_of() tells whether a client has sent it.
class Trace {
 public:
  Trace() = default;  // A default Trace means "no trace".
  static Trace make(Random& random);
  // Returns nullopt for a malformed text. The specification then requires a new trace.
  static std::optional<Trace> parse(std::string_view traceparent);

  [[nodiscard]] std::string to_string() const;  // Returns the header's value, or "".
  [[nodiscard]] std::string id() const;         // Returns 32 hexadecimal digits, or "".

  friend bool operator==(const Trace&, const Trace&) = default;

 private:
  std::array<char, 55> text_{};  // The layout is 00-TRACE_ID-SPAN_ID-FLAGS.
};

// The client's span, to which a request belongs.
struct TraceParent {
  std::string span_id;      // The id has 16 hexadecimal digits.
  bool is_sampled = false;  // The client records this trace.
};

// Returns nullopt if there is no trace, or if Trace::make() has made it.
std::optional<TraceParent> parent_of(const Trace& trace);

}  // namespace zkp::base
