#pragma once

#include <chrono>
#include <thread>

#include "base/test_timeout.h"

namespace zkp::services {

// Lets a test wait for a change that sends no signal. Polls the condition until it is true, and
// returns false if it is still false after base::kTestTimeout.
template <class Condition>
[[nodiscard]] bool eventually(const Condition& condition) {
  const auto deadline = std::chrono::steady_clock::now() + base::kTestTimeout;
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return true;
}

}  // namespace zkp::services
