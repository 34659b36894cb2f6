#include "base/secret.h"

#include <cstring>

namespace zkp::base {

void wipe(void* memory, std::size_t size_bytes) {
  if (size_bytes == 0) return;
  std::memset(memory, 0, size_bytes);
  // The compiler must assume that this reads the memory, and so cannot leave out the zeros.
  __asm__ volatile("" : : "r"(memory) : "memory");
}

namespace {

// Neither function is inlined, so their frames begin at the same address.
[[gnu::noinline]] void call_in_new_frame(FunctionRef<void()> work) { work(); }
[[gnu::noinline]] void wipe_new_frame() {
  std::uint8_t frame[16 << 10];
  wipe(frame, sizeof frame);
}

}  // namespace

void call_and_wipe_stack(FunctionRef<void()> work) {
  call_in_new_frame(work);
  wipe_new_frame();
}

}  // namespace zkp::base
