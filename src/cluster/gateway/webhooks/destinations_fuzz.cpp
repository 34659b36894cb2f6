#include "base/bytes.h"
#include "cluster/gateway/webhooks/destinations.h"

// Checks that a URL's usual form is read back, and that an allowed URL begins with its destination.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  using cluster::gateway::parse_webhook_url;
  const auto url = parse_webhook_url(base::as_text({data, size}));
  if (!url.ok()) return 0;
  const std::string usual = url->url();
  const auto again = parse_webhook_url(usual);
  ZKP_ASSERT(again.ok() ? again->url() == usual : usual.size() > size);
  const auto destinations =
      cluster::gateway::WebhookDestinations::parse({"https://shop.example/a"});
  ZKP_ASSERT(!destinations->allows(usual) || usual.starts_with("https://shop.example/a"));
  return 0;
}
