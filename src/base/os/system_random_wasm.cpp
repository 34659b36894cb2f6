// Implements SystemRandom in WebAssembly with the generator of the JavaScript host.
#include <algorithm>

#include "base/assert.h"
#include "base/os/host.h"
#include "base/os/system_random.h"

namespace zkp::base {

void SystemRandom::fill(std::span<std::uint8_t> out) {
  constexpr std::size_t kMaxBytes = 65536;  // The limit of crypto.getRandomValues().
  while (!out.empty()) {
    const std::size_t size = std::min(out.size(), kMaxBytes);
    const bool is_filled = host::fill_randomly(out.first(size));
    ZKP_ASSERT(is_filled);
    out = out.subspan(size);
  }
}

bool SystemRandom::is_available() {
  std::uint8_t byte = 0;
  return host::fill_randomly({&byte, 1});
}

}  // namespace zkp::base
