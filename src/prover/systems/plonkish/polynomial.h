#pragma once

#include <memory>
#include <span>
#include <utility>

#include "base/os/pages.h"
#include "prover/systems/plonkish/block.h"

// This header computes with polynomials over Fr, as lists of coefficients with the constant first.
// The functions run on the threads of the calling oneTBB arena.
namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

// The coefficients or values of a polynomial that may depend on a witness. They start as zeros. The
// destructor wipes them or returns their pages to the operating system.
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
  std::unique_ptr<base::LargeArray<Fr>> large_;  // Fresh pages, which are zero without clearing.
  std::span<Fr> elements_;                       // A view of small_ or large_.
};

// A list of k parts stands for the sum of X^i parts[i](X^k), which interleaves their coefficients.
using Interleaved = std::span<const Elements>;
std::size_t size_of(Interleaved parts);  // Returns the number of coefficients.

void scale(Polynomial& p, const Fr& factor, const math::Kernels& kernels);
// Computes sum += factor * p. REQUIRES: p is not longer than the sum.
void add_multiple(Polynomial& sum, Interleaved p, const Fr& factor, const math::Kernels& kernels);
inline void add_multiple(Polynomial& sum, Elements p, const Fr& factor,
                         const math::Kernels& kernels) {
  add_multiple(sum, Interleaved(&p, 1), factor, kernels);
}

Fr evaluate(Elements p, const Fr& x, const math::Kernels& kernels);
// Returns (p - p(x)) / (X - x). REQUIRES: p has at least one coefficient.
Polynomial quotient(Elements p, const Fr& x, const math::Kernels& kernels);

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
