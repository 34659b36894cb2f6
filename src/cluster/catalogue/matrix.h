#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "prover/math/field/field.h"

// Small dense matrices over Fr, for Poseidon's linear layer.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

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

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
