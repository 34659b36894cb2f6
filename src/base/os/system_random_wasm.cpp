#include <algorithm>

#include "base/assert.h"
#include "base/os/host.h"
#include "base/os/system_random.h"

namespace zkp::base {

void SystemRandom::fill(std::span<std::uint8_t> out) {
  constexpr std::size_t kMostBytes = 65536;  // of crypto.getRandomValues()
  while (!out.empty()) {
    const std::size_t size = std::min(out.size(), kMostBytes);
    const bool is_filled = zkp_host_random(out.data(), size);
    ZKP_ASSERT(is_filled);
    out = out.subspan(size);
  }
}

bool SystemRandom::is_available() {
  std::uint8_t byte = 0;
  return zkp_host_random(&byte, 1);
}

}  // namespace zkp::base
