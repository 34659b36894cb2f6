#include "base/os/system_random.h"

#include <algorithm>

#include <openssl/rand.h>

#include "base/assert.h"

namespace zkp::base {

void SystemRandom::fill(std::span<std::uint8_t> out) {
  constexpr std::size_t kMostPerCall = 1 << 30;
  while (!out.empty()) {
    const std::size_t count = std::min(out.size(), kMostPerCall);
    ZKP_ASSERT(RAND_priv_bytes(out.data(), static_cast<int>(count)) == 1);
    out = out.subspan(count);
  }
}

}  // namespace zkp::base
