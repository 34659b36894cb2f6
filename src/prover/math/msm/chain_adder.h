#pragma once

#include "prover/math/msm/msm_scalars.h"
#include "prover/math/points/affine_adder.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Adds up many lists of points side by side. Each batch of additions adds the next point of each list
// to its running sum, which stays in the kernel's own form until the list ends. It handles all
// points, and is not thread-safe.
template <class Params>
class ChainAdder {
 public:
  using Affine = AffinePoint<Params>;
  static constexpr std::size_t kCapacity = AffineAdder<Params>::kCapacity;

  // Entries are indices of `points`. REQUIRES: `adder` has the capacity kCapacity. It and the points
  // outlive this object.
  ChainAdder(BatchAdder<Params>& adder, std::span<const Affine> points)
      : adder_(adder), points_(points) {}

  // Queues *sum = ±first + the signed points that the entries name. `first` may be *sum. Until
  // flush() returns, nothing else may use *sum.
  // REQUIRES: there are entries, but no more than in the chain before.
  void add(Affine* sum, const Affine& first, bool negates_first, std::span<const Entry> entries) {
    sums_[count_] = sum;
    firsts_[count_] = &first;
    negate_[count_] = static_cast<std::uint8_t>(unsigned{negates_first} * kNegateA);
    entries_[count_] = entries.data();
    lengths_[count_] = static_cast<std::uint32_t>(entries.size());
    if (++count_ == kCapacity) flush();
  }
  void flush();

 private:
  void take_addends(std::size_t round);

  BatchAdder<Params>& adder_;
  const std::span<const Affine> points_;
  std::size_t count_ = 0;  // The number of chains that have not ended.
  std::array<Affine*, kCapacity> sums_;
  std::array<const Affine*, kCapacity> firsts_, addends_;
  std::array<std::uint8_t, kCapacity> negate_;
  std::array<const Entry*, kCapacity> entries_;
  std::array<std::uint32_t, kCapacity> lengths_;
};

extern template class ChainAdder<G1Params>;
extern template class ChainAdder<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
