#pragma once

#include "base/random.h"

namespace zkp::base {

// Returns random bytes from the operating system. Use it for all secrets. It keeps no state in the
// process, so the child of a fork() does not repeat the parent's bytes.
class SystemRandom final : public Random {
 public:
  // Returns false if a sandbox forbids the system call.
  static bool is_available();
  // REQUIRES: is_available() is true.
  void fill(std::span<std::uint8_t> out) override;
};

}  // namespace zkp::base
