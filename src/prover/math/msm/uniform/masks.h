#pragma once

#include "base/secret.h"
#include "prover/job.h"
#include "prover/math/msm/msm.h"

// The masks that make the scalars of an MSM look random (docs/PREPARED_KEYS.md, "Uniform timing").
// Mask i is t m[i], where t is a secret for one MSM, and the pattern m is public and pseudorandom.
// Each m[i] is the sum of one entry from each of two short tables, as in tabulation hashing. The MSM
// of the pattern therefore takes only two additions for each point.
namespace zkp::prover::math::inline ZKP_CURVE {

class Masks {
 public:
  // Makes `count` masks with t = `factor`.
  Masks(std::size_t count, const Fr& factor);

  // Returns the scalar plus mask i. Both scalars are in standard form, and less than r.
  [[nodiscard]] Uint256 applied(std::size_t i, const Uint256& scalar) const {
    const auto [first, second] = entries_of(i);
    return (Fr{scalar} + Fr{tables_.reveal()[first]} + Fr{tables_.reveal()[second]}).limb;
  }

  // Returns the sum of mask i times points[indices[i]]. The only error is `cancelled`.
  template <class Params>
  base::Result<JacobianPoint<Params>> times(base::UnalignedSpan<AffinePoint<Params>> points,
                                            std::span<const std::uint32_t> indices,
                                            const Job& job) const;

 private:
  // No two masks have the same pair of entries, and those of an aligned run of 2^log2_ masks share
  // no entry.
  [[nodiscard]] std::array<std::size_t, 2> entries_of(std::size_t i) const {
    const std::size_t last = shuffle_.size() - 1, first = i & last;
    return {first, shuffle_.size() + ((shuffle_[first] + (i >> log2_)) & last)};
  }

  std::size_t log2_;  // Each table has 2^log2_ entries.
  base::SecretVector<Uint256> tables_;
  // This permutation keeps the runs from resembling each other, which a CPU could learn to predict.
  std::vector<std::uint32_t> shuffle_;
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
