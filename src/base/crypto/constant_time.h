#pragma once

#include "base/bytes.h"

namespace zkp::base {

// Compares in a time that depends on the length only.
bool equal_constant_time(ByteView a, ByteView b);

}  // namespace zkp::base
