#pragma once

#include "base/random.h"

namespace zkp::base {

// OpenSSL's generator for private values, seeded by the operating system. Use it for all secrets.
// Aborts the process if it fails.
class SystemRandom final : public Random {
 public:
  void fill(std::span<std::uint8_t> out) override;
};

}  // namespace zkp::base
