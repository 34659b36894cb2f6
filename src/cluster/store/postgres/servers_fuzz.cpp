#include <cstdint>

#include "cluster/store/postgres/servers.h"

// Fuzzes servers_of(). No error may repeat the password of a URL, whatever it contains.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(data, data + size);
  (void)zkp::cluster::store::servers_of(text);
  const auto servers =
      zkp::cluster::store::servers_of("postgresql://ann:hunter2" + text + "@db/zkp");
  if (!servers.ok()) {
    ZKP_ASSERT(!servers.error().message.contains("hunter2"));
  } else {
    ZKP_ASSERT(!servers->each.empty());
  }
  return 0;
}
