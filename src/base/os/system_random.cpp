#include "base/os/system_random.h"

#include <cerrno>

#include <sys/random.h>

#include "base/assert.h"

namespace zkp::base {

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

}  // namespace zkp::base
