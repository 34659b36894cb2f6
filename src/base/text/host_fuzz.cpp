#include "base/bytes.h"
#include "base/result.h"
#include "base/text/host.h"

// Checks that any text is either rejected, or begins with the host that it gives.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = zkp::base::as_text({data, size});
  const auto parts = zkp::base::parse_host_port(text);
  ZKP_ASSERT(!parts || (!parts->host.empty() && text.find(parts->host) <= 1));
  return 0;
}
