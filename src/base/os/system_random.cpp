#include "base/os/system_random.h"

#include <algorithm>
#include <cerrno>

#include <sys/random.h>

#include "base/assert.h"

namespace zkp::base {

#if defined(__APPLE__)
void SystemRandom::fill(std::span<std::uint8_t> out) {
  constexpr std::size_t kMaxBytes = 256;  // The limit of getentropy().
  while (!out.empty()) {
    const std::size_t size = std::min(out.size(), kMaxBytes);
    const bool is_filled = ::getentropy(out.data(), size) == 0;
    ZKP_ASSERT(is_filled);
    out = out.subspan(size);
  }
}

bool SystemRandom::is_available() {
  std::uint8_t byte = 0;
  return ::getentropy(&byte, 1) == 0;
}
#else
void SystemRandom::fill(std::span<std::uint8_t> out) {
  while (!out.empty()) {
    const ssize_t got = ::getrandom(out.data(), out.size(), 0);
    if (got < 0 && errno == EINTR) continue;
    ZKP_ASSERT(got > 0);
    out = out.subspan(static_cast<std::size_t>(got));
  }
}

bool SystemRandom::is_available() {
  std::uint8_t byte = 0;
  return ::getrandom(&byte, 1, GRND_NONBLOCK) == 1 || errno == EAGAIN;
}
#endif

}  // namespace zkp::base
