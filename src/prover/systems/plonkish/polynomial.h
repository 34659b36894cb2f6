#pragma once

#include <span>

#include "base/os/large_vector.h"
#include "prover/systems/plonkish/block.h"

// Polynomials over Fr, as lists of coefficients with the constant first. The functions run on the
// threads of the calling tbb arena.
namespace zkp::prover::plonkish {

// Coefficients or values of a polynomial that may depend on a witness. They begin as zeros, and are
// wiped in the end.
class Polynomial {
 public:
  Polynomial() = default;
  explicit Polynomial(std::size_t size) : elements_(base::large_vector<Fr>(size)) {}

  [[nodiscard]] std::size_t size() const { return elements_.size(); }
  [[nodiscard]] const Fr& operator[](std::size_t i) const { return elements_.reveal()[i]; }
  [[nodiscard]] Fr& operator[](std::size_t i) { return elements_.reveal_mutable()[i]; }
  [[nodiscard]] std::span<Fr> span() { return elements_.reveal_mutable(); }
  // NOLINTNEXTLINE(google-explicit-constructor): as a vector becomes a span
  operator Elements() const { return elements_.reveal(); }

 private:
  base::SecretVector<Fr> elements_;
};

// The divisor X^degree - constant.
struct Binomial {
  std::size_t degree;
  Fr constant;
};

void scale(Polynomial& p, const Fr& factor, const backend::Kernels& kernels);
// sum += factor * p. REQUIRES: p is not longer than the sum.
void add_multiple(Polynomial& sum, Elements p, const Fr& factor, const backend::Kernels& kernels);

// p = quotient * divisor + remainder. REQUIRES: p has at least divisor.degree coefficients.
Polynomial quotient(Elements p, const Binomial& divisor, const backend::Kernels& kernels);
Polynomial remainder(Elements p, const Binomial& divisor, const backend::Kernels& kernels);

inline Fr evaluate(Elements p, const Fr& x, const backend::Kernels& kernels) {
  return remainder(p, {1, x}, kernels)[0];
}

// The sum of X^i parts[i](X^k), for k parts. Its remainder by X^k - x has the parts' values at x.
Polynomial interleave(std::span<const Elements> parts);

}  // namespace zkp::prover::plonkish
