#include "base/keccak.h"

#include <bit>
#include <utility>

namespace zkp::base {
namespace {

// Lane (x, y) is at x + 5 y.
using KeccakState = std::array<std::uint64_t, 25>;

void theta(KeccakState& lanes) {
  std::array<std::uint64_t, 5> parity{};
  for (std::size_t i = 0; i < lanes.size(); ++i) parity[i % 5] ^= lanes[i];
  for (std::size_t i = 0; i < lanes.size(); ++i) {
    lanes[i] ^= parity[(i + 4) % 5] ^ std::rotl(parity[(i + 1) % 5], 1);
  }
}

// Pi moves all lanes but (0, 0) along one cycle, and rho rotates them by the triangular numbers.
void rho_and_pi(KeccakState& lanes) {
  std::size_t x = 1, y = 0;
  std::uint64_t moving = lanes[1];
  for (int step = 1; step <= 24; ++step) {
    x = std::exchange(y, (2 * x + 3 * y) % 5);
    moving = std::exchange(lanes[x + 5 * y], std::rotl(moving, step * (step + 1) / 2));
  }
}

void chi(KeccakState& lanes) {
  const KeccakState old = lanes;
  for (std::size_t i = 0; i < lanes.size(); ++i) {
    const std::size_t row = i - i % 5;
    lanes[i] ^= ~old[row + (i + 1) % 5] & old[row + (i + 2) % 5];
  }
}

// Follows FIPS 202, section 3.3.
void keccak_permutation(KeccakState& lanes) {
  unsigned shift_register = 1;  // The register generates the bits of iota's constants.
  for (int round = 0; round < 24; ++round) {
    theta(lanes);
    rho_and_pi(lanes);
    chi(lanes);
    for (unsigned j = 0; j < 7; ++j) {
      lanes[0] ^= std::uint64_t{shift_register & 1} << ((1U << j) - 1);
      shift_register = (shift_register << 1) ^ ((shift_register >> 7) * 0x171);
    }
  }
}

}  // namespace

std::array<std::uint8_t, 32> keccak256(ByteView message) {
  constexpr std::size_t kRate = 136;
  KeccakState lanes{};
  const auto absorb = [&](std::size_t at, std::uint64_t byte) {
    lanes[at / 8] ^= byte << (at % 8 * 8);
  };
  for (std::size_t i = 0; i < message.size(); ++i) {
    absorb(i % kRate, message[i]);
    if (i % kRate == kRate - 1) keccak_permutation(lanes);
  }
  absorb(message.size() % kRate, 0x01);
  absorb(kRate - 1, 0x80);
  keccak_permutation(lanes);
  return std::bit_cast<std::array<std::uint8_t, 32>>(
      std::array{lanes[0], lanes[1], lanes[2], lanes[3]});
}

}  // namespace zkp::base
