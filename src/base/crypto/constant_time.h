#pragma once

#include "base/bytes.h"

namespace zkp::base {

// Compares two byte strings in a time that depends only on their length, as secrets require.
bool equal_constant_time(ByteView a, ByteView b);

}  // namespace zkp::base
