#include "base/wiped_stack.h"

#include "base/secret.h"

namespace zkp::base {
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
