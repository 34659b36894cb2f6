#pragma once

#include <array>
#include <cstring>

#include "prover/math/points/point.h"

// This header recodes a secret factor k so that each product k P takes the same steps.
//
// The endomorphisms give four bases B0 to B3: P, 2 P, lambda P and 2 lambda P in G1, and P, lambda P,
// q P and lambda q P in G2. The product is the sum of 2^(i * kDoublings) * (±B0 ± B1 ± B2 ± B3) over
// all columns i. No column is 0, and up to its sign it is one of the eight points in a table: entry
// e is B3 ± B2 ± B1 ± B0, where Bj has a plus if bit j of e is set.
namespace zkp::prover::math::inline ZKP_CURVE {

inline constexpr std::size_t kSignEntries = 8;

template <class Params>
struct SignColumns {
  static constexpr bool kIsG1 = std::is_same_v<Params, G1Params>;
  static constexpr std::size_t kDoublings = kIsG1 ? 2 : 1, kCount = kIsG1 ? 64 : 66;

  // These functions run in constant time.
  static SignColumns of(const Fr& factor);
  [[nodiscard]] std::size_t entry(std::size_t column) const { return codes[column] % kSignEntries; }
  [[nodiscard]] bool is_negative(std::size_t column) const {
    return (codes[column] & kSignEntries) != 0;
  }

  std::array<std::uint8_t, kCount> codes;
};

// Sets out = table[index]. It reads all entries, so that no address depends on the index.
template <class Point, std::size_t Count>
void scan_table(const std::array<Point, Count>& table, std::size_t index, Point& out) {
  using Piece [[gnu::vector_size(16)]] = std::uint64_t;
  static_assert(sizeof(Point) % sizeof(Piece) == 0);
  Piece chosen[sizeof(Point) / sizeof(Piece)] = {};
  for (std::size_t i = 0; i < Count; ++i) {
    const std::uint64_t mask = opaque(0 - std::uint64_t{i == index});
#pragma GCC unroll 18
    for (std::size_t k = 0; k < std::size(chosen); ++k) {
      Piece piece;
      std::memcpy(&piece, reinterpret_cast<const char*>(&table[i]) + k * sizeof piece,
                  sizeof piece);
      chosen[k] |= piece & mask;
    }
  }
  std::memcpy(static_cast<void*>(&out), chosen, sizeof chosen);
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
