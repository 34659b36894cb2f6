#include "base/trace.h"

#include <algorithm>

#include "base/hex.h"

namespace zkp::base {
namespace {

constexpr std::string_view kPattern = "xx-xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-xxxxxxxxxxxxxxxx-xx";
constexpr std::size_t kIdAt = 3, kIdSize = 32, kSpanAt = 36, kSpanSize = 16;
// A trace that begins in the network has no parent span, but the format requires an id that is not
// zero. This one, "zkp-root" in ASCII, marks such a trace.
constexpr std::string_view kNoParent = "7a6b702d726f6f74";

bool fits(char pattern, char c) {
  return pattern == 'x' ? (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') : c == pattern;
}

bool is_zero(std::string_view digits) {
  return digits.find_first_not_of('0') == std::string_view::npos;
}

}  // namespace

Trace Trace::make(Random& random) {
  std::string text;
  // The flags 00 mean "not sampled". The loop skips ids that are all zeros, which are invalid.
  do {
    text = "00-" + random_id(random) + "-" + std::string(kNoParent) + "-00";
  } while (!parse(text));
  return *parse(text);
}

std::optional<Trace> Trace::parse(std::string_view traceparent) {
  const std::string_view text = traceparent.substr(0, kPattern.size());
  if (!std::ranges::equal(kPattern, text, fits)) return std::nullopt;
  if (is_zero(text.substr(kIdAt, kIdSize)) || is_zero(text.substr(kSpanAt, kSpanSize))) {
    return std::nullopt;
  }
  // Later versions may append fields.
  const std::string_view version = text.substr(0, 2), rest = traceparent.substr(text.size());
  if (version == "ff" || (!rest.empty() && (version == "00" || rest.front() != '-'))) {
    return std::nullopt;
  }
  Trace trace;
  std::ranges::copy(text, trace.text_.begin());
  trace.text_[0] = trace.text_[1] = '0';
  return trace;
}

std::string Trace::to_string() const {
  return text_[0] == 0 ? "" : std::string(text_.begin(), text_.end());
}

std::string Trace::id() const {
  return text_[0] == 0 ? "" : std::string(text_.data() + kIdAt, kIdSize);
}

std::optional<TraceParent> parent_of(const Trace& trace) {
  const std::string text = trace.to_string();
  if (text.empty() || text.substr(kSpanAt, kSpanSize) == kNoParent) return std::nullopt;
  const std::uint8_t flags = from_hex(text.substr(text.size() - 2)).value().front();
  return TraceParent{.span_id = text.substr(kSpanAt, kSpanSize), .is_sampled = (flags & 1) != 0};
}

}  // namespace zkp::base
