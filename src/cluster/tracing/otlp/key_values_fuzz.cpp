#include <cstdint>

#include "base/control_characters.h"
#include "base/hex.h"
#include "cluster/tracing/otlp/key_values.h"
#include "cluster/tracing/otlp/settings.h"

// Fuzzes the parsers for the lists of attributes and headers, and for endpoints.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace base = zkp::base;
  namespace otlp = zkp::cluster::tracing::otlp;
  const std::string_view text = base::as_text({data, size});
  const auto encoded = [](const std::string& part) {
    std::string result;
    for (const char c : part) result += "%" + base::to_hex(base::as_bytes({&c, 1}));
    return result;
  };

  if (const auto list = otlp::parse_key_values(text); list.ok()) {
    std::string again;
    for (const auto& [key, value] : *list) again += encoded(key) + "=" + encoded(value) + ",";
    ZKP_ASSERT(otlp::parse_key_values(again).value() == *list);
  }
  if (const auto headers = otlp::parse_headers(text); headers.ok()) {
    for (const auto& [name, value] : *headers) {
      ZKP_ASSERT(!name.empty() && name.find_first_of(": ") == std::string::npos);
      ZKP_ASSERT(!base::has_control_characters(name + value));
    }
  }
  for (const auto& endpoint :
       {otlp::parse_http_endpoint(text, true), otlp::parse_grpc_endpoint(text, false)}) {
    if (!endpoint.ok()) continue;
    ZKP_ASSERT(endpoint->origin.find_first_of("@?") == std::string::npos);
    ZKP_ASSERT(!base::has_control_characters(endpoint->target));
  }
  return 0;
}
