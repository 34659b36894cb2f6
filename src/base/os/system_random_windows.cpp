// Implements SystemRandom with the generator of Windows.
#include <algorithm>

#include "base/assert.h"
#include "base/os/for_windows.h"
#include "base/os/system_random.h"

// This is RtlGenRandom(), which every linker finds without a further library.
extern "C" __declspec(dllimport) BOOLEAN NTAPI SystemFunction036(PVOID bytes, ULONG size);

namespace zkp::base {

void SystemRandom::fill(std::span<std::uint8_t> out) {
  while (!out.empty()) {
    const auto size = static_cast<ULONG>(std::min<std::size_t>(out.size(), 1 << 30));
    const bool is_filled = ::SystemFunction036(out.data(), size) != 0;
    ZKP_ASSERT(is_filled);
    out = out.subspan(size);
  }
}

bool SystemRandom::is_available() {
  std::uint8_t byte = 0;
  return ::SystemFunction036(&byte, 1) != 0;
}

}  // namespace zkp::base
