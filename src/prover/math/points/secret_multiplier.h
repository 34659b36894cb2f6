#pragma once

#include "base/secret.h"
#include "prover/math/points/batch_adder.h"
#include "prover/math/points/sign_columns.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Multiplies many public points by secret factors, for products that will be published. Like
// Multiplier, it takes each step for all points in one batch of affine additions. But all factors
// take the same steps (sign_columns.h): about 200 in G1 and 140 in G2, or 65 for equal points.
//
// No branch and no address depends on a factor, with one exception. Affine additions fail if a sum
// meets its addend or the opposite of it, and all points are then multiplied with complete
// formulas. The parts of such a sum are next to a vector of the endomorphisms' lattice, other than
// 0. They are long enough for that only in the last few columns, so that fewer than 2^64 factors
// fail, such as 0. A random secret does so with a probability below 2^-189.
//
// It is not thread-safe.
template <class Params>
class SecretMultiplier {
 public:
  using Affine = AffinePoint<Params>;

  // One call takes at most this many points, so that their tables fit into the L2 cache.
  static constexpr std::size_t kCapacity = (std::size_t{32} << 10) / sizeof(Affine);

  // REQUIRES: `kernels` outlives this object.
  explicit SecretMultiplier(const Kernels& kernels)
      : adder_(make_batch_adder<Params>(kernels, kCapacity)) {}

  // Sets points[i] = factors[i] * points[i]. Returns false if that has taken complete formulas.
  // REQUIRES: there are as many factors as points, at most kCapacity. The points are in G1 or G2.
  bool multiply(std::span<Affine> points, std::span<const Fr> factors);

 private:
  using Columns = SignColumns<Params>;
  using Table = std::array<Affine, kSignEntries>;
  struct Addition {
    Affine& out;
    const Affine &a, &b;
    bool subtracts = false;
  };

  void fill_tables(std::span<const Affine> points);
  bool sum_columns(std::span<const Columns> columns, bool has_table_per_column,
                   std::span<Affine> sums);
  // Runs addition_of(i) for each i < count in one batch. Returns false if that fails.
  template <class AdditionOf>
  bool add(std::size_t count, const AdditionOf& addition_of);

  std::unique_ptr<BatchAdder<Params>> adder_;
  std::vector<Table> tables_;
  std::array<const Affine*, kCapacity> a_, b_;
  std::array<Affine*, kCapacity> out_;
  std::array<std::uint8_t, kCapacity> negate_;
};

extern template class SecretMultiplier<G1Params>;
extern template class SecretMultiplier<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
