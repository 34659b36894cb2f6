#pragma once

#include <memory>
#include <span>
#include <vector>

#include "base/secret.h"
#include "prover/curve/batch_adder.h"

namespace zkp::prover::curve {

// Multiplies many points, each by its own factor. Every step is one batch of affine additions and
// doublings, with one for each point. A random factor takes about 180 steps in G1 and 120 in G2,
// and 1 or -1 none.
// Variable time. For one thread at a time.
template <class Params>
class Multiplier {
 public:
  using Affine = AffinePoint<Params>;

  // Points of one call. They share the inversions, and their tables fit into the L2 cache.
  static constexpr std::size_t kCapacity = (std::size_t{32} << 10) / sizeof(Affine);

  // REQUIRES: `kernels` outlives this object.
  explicit Multiplier(const backend::Kernels& kernels)
      : adder_(make_batch_adder<Params>(kernels, kCapacity)) {}

  // points[i] = factors[i] * points[i].
  // REQUIRES: as many factors as points, at most kCapacity. The points are in G1 or G2.
  void multiply(std::span<Affine> points, std::span<const Fr> factors);

 private:
  // Double and add from the highest digits of all parts of a factor (endomorphism.h), in their NAF.
  struct Chain {
    // Each is kDouble, or kAdd and an index into the point's table, with kSubtract for a negative digit.
    std::array<std::uint8_t, 192> steps;
    std::uint8_t length;     // 0 for the factor 0
    std::uint8_t multiples;  // the steps need so many of P, 3 P, 5 P ...
    std::uint8_t parts;      // and so many of P, lambda P, q P, lambda q P
  };
  static Chain chain_of(const Fr& factor);

  void fill_tables(std::span<Affine> points);
  void run_chains(std::span<Affine> points);
  void set_addition(std::size_t place, Affine& out, const Affine& a, const Affine& b,
                    std::uint8_t negate = 0);
  void add(std::size_t count);

  std::unique_ptr<BatchAdder<Params>> adder_;
  base::SecretVector<Chain> chains_;
  std::vector<Affine> tables_;  // of each point: the odd multiples for each part
  std::array<const Affine*, kCapacity> a_, b_;
  std::array<Affine*, kCapacity> out_;
  std::array<std::uint8_t, kCapacity> negate_;
};

extern template class Multiplier<G1Params>;
extern template class Multiplier<G2Params>;

}  // namespace zkp::prover::curve
