#pragma once

#include <array>
#include <cstdint>
#include <span>

namespace zkp::base {

// A source of random bytes. Functions take it as an argument, so that a simulation can be repeated.
// Any thread.
class Random {
 public:
  virtual ~Random() = default;
  // Fills `out` with uniformly distributed bytes.
  virtual void fill(std::span<std::uint8_t> out) = 0;

  std::uint64_t next_u64();
};

// SplitMix64 (Steele, Lea, Flood 2014). The same seed gives the same bytes. Only for tests and
// simulations, because the bytes are predictable. One thread.
class SeededRandom final : public Random {
 public:
  explicit SeededRandom(std::uint64_t seed) : state_(seed) {}
  void fill(std::span<std::uint8_t> out) override;

 private:
  std::uint64_t state_;
};

}  // namespace zkp::base
