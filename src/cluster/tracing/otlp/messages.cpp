#include "cluster/tracing/otlp/messages.h"

#include <algorithm>

#include "base/crypto/base64.h"
#include "base/hex.h"

namespace zkp::cluster::tracing::otlp {
namespace {

constexpr int kStatusCodeError = 2;

// OTLP's JSON has hexadecimal ids, but protobuf prints bytes in base64. An id's 16 or 32 digits are
// also valid base64, so the JSON gets the bytes that protobuf prints as these digits.
std::string write_id(const std::string& digits, Protocol protocol) {
  return base::to_string(protocol == Protocol::http_json ? base::from_base64(digits).value()
                                                         : base::from_hex(digits).value());
}

std::uint64_t unix_ns(base::Time time) {
  return static_cast<std::uint64_t>(std::max<std::int64_t>(base::to_unix_ms(time), 0)) * 1'000'000;
}

template <class Message>
void write_attributes(const Attributes& attributes, Message& message) {
  for (const auto& [key, value] : attributes) {
    wire::KeyValue& attribute = *message.add_attributes();
    attribute.set_key(key);
    if (const auto* text = std::get_if<std::string>(&value)) {
      attribute.mutable_value()->set_string_value(*text);
    } else if (const auto* number = std::get_if<std::int64_t>(&value)) {
      attribute.mutable_value()->set_int_value(*number);
    } else {
      attribute.mutable_value()->set_bool_value(std::get<bool>(value));
    }
  }
}

void write_span(const Span& span, Protocol protocol, wire::Span& message) {
  message.set_trace_id(write_id(span.trace_id, protocol));
  message.set_span_id(write_id(span.span_id, protocol));
  if (!span.parent_id.empty()) message.set_parent_span_id(write_id(span.parent_id, protocol));
  message.set_name(span.name);
  message.set_kind(static_cast<int>(span.kind));
  message.set_start_time_unix_nano(unix_ns(span.start));
  message.set_end_time_unix_nano(unix_ns(span.end));
  write_attributes(span.attributes, message);
  if (span.error.empty()) return;
  write_attributes({{"error.type", span.error}}, message);
  message.mutable_status()->set_code(kStatusCodeError);
  message.mutable_status()->set_message(span.error);
}

}  // namespace

wire::ExportRequest write_request(const Settings& settings, std::span<const Span> spans) {
  wire::ExportRequest request;
  wire::ResourceSpans& resource = *request.add_resource_spans();
  write_attributes(settings.resource, *resource.mutable_resource());
  wire::ScopeSpans& scope = *resource.add_scope_spans();
  scope.mutable_scope()->set_name(settings.service.name);
  scope.mutable_scope()->set_version(settings.service.version);
  for (const Span& span : spans) write_span(span, settings.protocol, *scope.add_spans());
  return request;
}

}  // namespace zkp::cluster::tracing::otlp
