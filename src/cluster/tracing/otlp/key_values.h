#pragma once

#include <map>
#include <string>
#include <string_view>

#include "base/result.h"

// Parses lists such as "a=1,b=x%20y", the values of OTEL_RESOURCE_ATTRIBUTES and
// OTEL_EXPORTER_OTLP_HEADERS. Errors give the number of an entry and never its text, because
// headers contain credentials.
namespace zkp::cluster::tracing::otlp {

using KeyValues = std::map<std::string, std::string>;

// Splits each entry at its first '=', trims both sides, and decodes %XX. Empty entries are skipped,
// and of two entries with one key the later one counts. All results are UTF-8.
base::Result<KeyValues> parse_key_values(std::string_view text);

// Works like parse_key_values(), but converts the names to lower case, and accepts only what both
// HTTP and gRPC can send: names of letters, digits, '-', '_' and '.', and printable ASCII values.
base::Result<KeyValues> parse_headers(std::string_view text);

}  // namespace zkp::cluster::tracing::otlp
