#pragma once

#include <memory>
#include <span>
#include <utility>

#include "base/os/large_array.h"
#include "prover/systems/plonkish/block.h"

// Polynomials over Fr, as lists of coefficients with the constant first. The functions run on the
// threads of the calling tbb arena.
namespace zkp::prover::plonkish {

// Coefficients or values of a polynomial that may depend on a witness. They begin as zeros. In the
// end they are wiped, or go back to the system.
class Polynomial {
 public:
  Polynomial() = default;
  explicit Polynomial(std::size_t size);
  Polynomial(Polynomial&& other) noexcept { *this = std::move(other); }
  Polynomial& operator=(Polynomial&& other) noexcept;

  [[nodiscard]] std::size_t size() const { return elements_.size(); }
  [[nodiscard]] const Fr& operator[](std::size_t i) const { return elements_[i]; }
  [[nodiscard]] Fr& operator[](std::size_t i) { return elements_[i]; }
  [[nodiscard]] std::span<Fr> span() { return elements_; }
  // NOLINTNEXTLINE(google-explicit-constructor): as a vector becomes a span
  operator Elements() const { return elements_; }

 private:
  base::SecretVector<Fr> small_;
  std::unique_ptr<base::LargeArray<Fr>> large_;  // which no single thread has to clear
  std::span<Fr> elements_;                       // of one of them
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
