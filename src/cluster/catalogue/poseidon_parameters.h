#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <vector>

#include "prover/math/field/field.h"

// The parameters of Poseidon over BN254, as in circomlib. The S-box is x^5, and there are 4 full
// rounds before and after the partial rounds, whose number depends on the width of the state. The
// constants and the matrix are computed with the paper's generator (appendix F, a Grain LFSR).
// Paper: Grassi, Khovratovich, Rechberger, Roy, Schofnegger: "Poseidon: A New Hash Function for
// Zero-Knowledge Proof Systems", USENIX Security 2021.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Small dense matrices over Fr, for Poseidon's linear layer.
using prover::math::Fr;

using Vector = std::vector<Fr>;

// A square matrix, stored by rows.
struct Matrix {
  explicit Matrix(std::size_t n) : size(n), entries(n * n) {}

  Fr& at(std::size_t row, std::size_t column) { return entries[row * size + column]; }
  [[nodiscard]] const Fr& at(std::size_t row, std::size_t column) const {
    return entries[row * size + column];
  }
  [[nodiscard]] std::span<const Fr> row(std::size_t index) const {
    return std::span(entries).subspan(index * size, size);
  }

  std::size_t size;
  std::vector<Fr> entries;
};

// REQUIRES: both spans have the same size.
Fr dot(std::span<const Fr> a, std::span<const Fr> b);

// Inverts a matrix by Gauss-Jordan elimination. REQUIRES: the matrix is invertible.
Matrix inverse(Matrix a);

inline constexpr std::size_t kMaxPoseidonInputs = 16;
inline constexpr std::size_t kPoseidonFullRounds = 8;
// The partial rounds for states of 2, 3, ..., 17 elements. Source: poseidon.circom of circomlib.
inline constexpr std::array<std::size_t, kMaxPoseidonInputs> kPoseidonPartialRounds = {
    56, 57, 56, 60, 60, 63, 64, 63, 60, 66, 60, 65, 70, 60, 64, 68};

// The parameters for one width t. Each round adds its constants to the state, applies the S-box to
// all elements (full round) or to the first one (partial round), and multiplies by the matrix.
struct PoseidonParameters {
  std::size_t width;
  std::size_t partial_rounds;
  std::vector<Vector> constants;  // Each round has t constants.
  Matrix matrix;
};

// Returns the cached parameters, which the first call computes in a few milliseconds. This function
// is thread-safe. REQUIRES: 1 <= input_count <= 16.
const PoseidonParameters& poseidon_parameters(std::size_t input_count);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
