#pragma once

#include <chrono>

namespace zkp::base {

// Tests wait at most this long for an event that must come. It is enough for a sanitizer build on a
// busy machine, and only a failing test waits for all of it.
inline constexpr std::chrono::seconds kTestTimeout = std::chrono::minutes(5);

}  // namespace zkp::base
