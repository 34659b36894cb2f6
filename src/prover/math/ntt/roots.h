#pragma once

#include <span>
#include <vector>

#include "prover/math/field/field.h"

// These functions compute powers of roots of unity, and permute arrays for NTTs.
namespace zkp::prover::math::inline ZKP_CURVE {

// Returns the root of unity generator^((r - 1) / 2^log). REQUIRES: log <= FrParams::kTwoAdicity.
Fr root_of_order(std::size_t log, std::uint64_t generator = curve_constants::FrParams::kGenerator);

// Returns the m with base^m = power. REQUIRES: both have the order `size`, which is a power of two.
std::size_t logarithm(const Fr& base, const Fr& power, std::size_t size);

// Returns the twiddle factors of all layers of an NTT. For each power of two h < size and each
// i < h, result[h + i] = w^i, where w = root^(size / (2 h)) has order 2 h.
// REQUIRES: `root` has order `size`, which is a power of two.
std::vector<Fr> layered_powers(std::size_t size, const Fr& root);

// Returns first * base^rev(i) for each i < size, where rev(i) is i with its bits reversed.
// REQUIRES: `size` is a power of two.
std::vector<Fr> bit_reversed_powers(std::size_t size, const Fr& base, const Fr& first);

// Moves the value at i to rev(i). REQUIRES: the number of values is a power of two.
void bit_reverse(std::span<Fr> values);

// Moves the value at i to -i mod size.
void negate_indices(std::span<Fr> values);

}  // namespace zkp::prover::math::inline ZKP_CURVE
