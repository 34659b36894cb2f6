#include "base/os/large_stack.h"

namespace zkp::base {

// On Windows, each thread has 1 MiB unless its program asks for less.
void call_with_large_stack(FunctionRef<void()> work) { work(); }

}  // namespace zkp::base
