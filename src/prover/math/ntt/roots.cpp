#include "prover/math/ntt/roots.h"

#include <algorithm>
#include <array>
#include <bit>

#include "prover/math/ntt/chunks.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

using curve_constants::FrParams;

// Only Clang has a builtin that reverses bits.
std::uint64_t reversed_word(std::uint64_t word) {
  word = (word & 0x5555'5555'5555'5555) << 1 | (word >> 1 & 0x5555'5555'5555'5555);
  word = (word & 0x3333'3333'3333'3333) << 2 | (word >> 2 & 0x3333'3333'3333'3333);
  word = (word & 0x0f0f'0f0f'0f0f'0f0f) << 4 | (word >> 4 & 0x0f0f'0f0f'0f0f'0f0f);
  return std::byteswap(word);
}

std::size_t reverse_bits(std::size_t value, std::size_t bits) {
  if (bits == 0) return 0;
  return static_cast<std::size_t>(reversed_word(value) >> (64 - bits));
}

constexpr std::size_t kTileLog2 = 4;  // A tile takes 8 KiB.
using Tile = std::array<std::array<Fr, 1U << kTileLog2>, 1U << kTileLog2>;

struct Tiles {
  Fr* values;
  std::size_t side, side_log2, row_shift;

  [[nodiscard]] Fr* row(std::size_t middle, std::size_t index) const {
    return values + (index << row_shift) + (middle << side_log2);
  }
  void load(std::size_t middle, Tile& tile) const {
    for (std::size_t i = 0; i < side; ++i) std::copy_n(row(middle, i), side, tile[i].data());
  }
  void store_reversed(const Tile& tile, std::size_t middle) const {
    for (std::size_t i = 0; i < side; ++i) {
      Fr* const to = row(middle, i);
      const std::size_t column = reverse_bits(i, side_log2);
      for (std::size_t j = 0; j < side; ++j) to[j] = tile[reverse_bits(j, side_log2)][column];
    }
  }
};

}  // namespace

Fr root_of_order(std::size_t log, std::uint64_t generator) {
  const auto exponent = divided_by(Fr::kModulus, std::uint64_t{1} << FrParams::kTwoAdicity);
  Fr root = Fr::from_u64(generator).power(exponent);
  for (std::size_t i = log; i < FrParams::kTwoAdicity; ++i) root = root.squared();
  return root;
}

// This finds one bit at a time (Pohlig, Hellman 1978).
std::size_t logarithm(const Fr& base, const Fr& power, std::size_t size) {
  std::size_t exponent = 0;
  for (std::size_t bit = 1; bit < size; bit *= 2) {
    const std::size_t cofactor = size / (2 * bit);
    if (base.power(exponent).power(cofactor) != power.power(cofactor)) exponent += bit;
  }
  return exponent;
}

std::vector<Fr> layered_powers(std::size_t size, const Fr& root) {
  std::vector<Fr> table(size);
  if (size < 2) return table;
  table[size / 2] = Fr::one();
  for (std::size_t i = size / 2 + 1; i < size; ++i) table[i] = table[i - 1] * root;
  for (std::size_t i = size / 2; i-- > 1;) table[i] = table[2 * i];
  return table;
}

std::vector<Fr> bit_reversed_powers(std::size_t size, const Fr& base, const Fr& first) {
  std::vector<Fr> table(size);
  table[0] = first;
  Fr power = base;
  for (std::size_t step = size / 2; step > 0; step /= 2) {
    // The entries at multiples of 2 * step are complete.
    for (std::size_t i = step; i < size; i += 2 * step) table[i] = table[i - step] * power;
    power = power.squared();
  }
  return table;
}

// A tile consists of the indices with the same middle bits. It is exchanged with the tile whose
// middle bits are reversed (Carter, Gatlin 1998), so that memory is accessed in rows of a tile
// rather than in single values.
void bit_reverse(std::span<Fr> values) {
  const auto log = static_cast<std::size_t>(__builtin_ctzll(values.size()));
  const std::size_t side_log2 = std::min(kTileLog2, log / 2);
  const std::size_t middle_log2 = log - 2 * side_log2;
  const Tiles tiles{values.data(), std::size_t{1} << side_log2, side_log2, middle_log2 + side_log2};
  parallel::for_each(std::size_t{1} << middle_log2, [&](std::size_t middle) {
    const std::size_t other = reverse_bits(middle, middle_log2);
    if (middle > other) return;
    Tile tile;
    Tile other_tile;
    tiles.load(middle, tile);
    tiles.load(other, other_tile);
    tiles.store_reversed(tile, other);
    if (middle != other) tiles.store_reversed(other_tile, middle);
  });
}

void negate_indices(std::span<Fr> values) {
  const std::span<Fr> rest = values.subspan(1);
  for_chunks(rest.size() / 2, [&](std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) std::swap(rest[i], rest[rest.size() - 1 - i]);
  });
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
