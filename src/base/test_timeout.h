#pragma once

#include <chrono>
#include <thread>

namespace zkp::base {

// Tests wait at most this long for an event that must come. It is enough for a sanitizer build on a
// busy machine, and only a failing test waits for all of it.
inline constexpr std::chrono::seconds kTestTimeout = std::chrono::minutes(5);

// Lets a test wait for a change that sends no signal. Polls the condition until it is true, and
// returns false if it is still false after kTestTimeout.
template <class Condition>
[[nodiscard]] bool eventually(const Condition& condition) {
  const auto deadline = std::chrono::steady_clock::now() + kTestTimeout;
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return true;
}

}  // namespace zkp::base
