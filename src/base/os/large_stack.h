#pragma once

#include "base/function_ref.h"

namespace zkp::base {

// Calls `work` with a stack of at least 1 MiB, which nested parallel loops may need. If the caller's
// thread has less, as is the default with musl and on macOS, `work` runs on a new thread. The call
// then waits for it, and passes on its exception. Throws std::bad_alloc if no thread can start.
void call_with_large_stack(FunctionRef<void()> work);

}  // namespace zkp::base
