#pragma once

#include "base/function_ref.h"

namespace zkp::base {

// Calls `work`, and then wipes the 16 KiB of this thread's stack in which it had its temporary
// values. Unlike a Secret, this also reaches the copies that the compiler has made.
void call_and_wipe_stack(FunctionRef<void()> work);

}  // namespace zkp::base
