#include "base/bytes.h"
#include "services/gateway/webhooks/destinations.h"

// Checks that a URL's usual form is read back, and that an allowed URL begins with its destination.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  using services::gateway::WebhookUrl;
  const auto url = WebhookUrl::parse(base::as_text({data, size}));
  if (!url.ok()) return 0;
  const std::string usual = url->to_string();
  const auto again = WebhookUrl::parse(usual);
  ZKP_ASSERT(again.ok() ? again->to_string() == usual : usual.size() > size);
  const auto destinations =
      services::gateway::WebhookDestinations::parse({"https://shop.example/a"});
  ZKP_ASSERT(!destinations->allows(usual) || usual.starts_with("https://shop.example/a"));
  return 0;
}
