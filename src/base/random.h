#pragma once

#include <array>
#include <cstdint>
#include <span>

namespace zkp::base {

// Provides random bytes. Functions take it as an argument, so that a simulation can be repeated.
// Implementations are thread-safe unless they say otherwise.
class Random {
 public:
  virtual ~Random() = default;
  // Fills `out` with uniformly distributed bytes.
  virtual void fill(std::span<std::uint8_t> out) = 0;

  std::uint64_t next_u64();
};

// Implements SplitMix64 (Steele, Lea, Flood 2014), which gives the same bytes for the same seed. It
// is predictable, so use it only in tests and simulations. It is not thread-safe.
class SeededRandom final : public Random {
 public:
  explicit SeededRandom(std::uint64_t seed) : state_(seed) {}
  void fill(std::span<std::uint8_t> out) override;

 private:
  std::uint64_t state_;
};

}  // namespace zkp::base
