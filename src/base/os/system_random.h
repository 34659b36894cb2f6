#pragma once

#include "base/random.h"

namespace zkp::base {

// The generator of the operating system. Use it for all secrets. It has no state in the process, so
// a fork does not repeat its bytes.
class SystemRandom final : public Random {
 public:
  // False if a sandbox forbids the system call.
  static bool is_available();
  // REQUIRES: is_available().
  void fill(std::span<std::uint8_t> out) override;
};

}  // namespace zkp::base
