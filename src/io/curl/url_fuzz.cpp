#include "base/bytes.h"
#include "io/curl/url.h"

// Checks that the text made of a URL's parts, which is the one that is sent, has those parts again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using zkp::io::curl::Url;
  const auto url = Url::parse(zkp::base::as_text({data, size}));
  if (!url.ok()) return 0;
  const Url again = Url::parse(url->url()).value();
  ZKP_ASSERT(again.https == url->https && again.host == url->host && again.port == url->port);
  ZKP_ASSERT(again.path == url->path && again.query == url->query && url->path.starts_with('/'));
  return 0;
}
