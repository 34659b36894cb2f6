#pragma once

#include "base/function_ref.h"
#include "base/secret.h"
#include "prover/job.h"
#include "prover/math/msm/runners/runner.h"

// MSMs whose work does not depend on their scalars. A scalar with a known range is added bit by bit
// (bit_sums.h), and any other is masked (masks.h), so that the bucket method sees random numbers.
// This hides the scalars from a clock, but not from a process that watches the CPU's caches.
namespace zkp::prover::math::inline ZKP_CURVE {

// Returns the scalar of the point or column with this index.
using ScalarOf = base::FunctionRef<const Uint256&(std::size_t)>;

// The random numbers for one MSM.
struct MaskSeed {
  Fr factor;
  std::uint64_t start = 0;
};
// A seed takes one draw of this size, by which tests tell it from a blinding factor.
inline constexpr std::size_t kMaskSeedBytes = 40;
base::Secret<MaskSeed> draw_mask_seed(base::Random& random);

// Returns whether each value is in its range, in a time that does not depend on the values.
// REQUIRES: each range has a value, which is less than r.
bool are_in_ranges(std::span<const Uint256> values, std::span<const ValueRange> ranges);

// How each point of a list or each column of a table is treated. It is decided before any scalar is
// known, and holds no secret. The class is immutable and thread-safe. The only error is `cancelled`.
template <class Params>
class UniformMsm {
 public:
  using Points = decltype(Msm<Params>::points);

  // What a plan computes from the points and the ranges.
  struct Constants {
    JacobianPoint<Params> sum_of_pattern, sum_of_minimums;
  };

  // Takes about a tenth of the time of the MSM, unless the constants of an equal plan are `known`.
  // REQUIRES: the points outlive the result.
  static base::Result<UniformMsm> plan(const Points& points,
                                       base::FunctionRef<ValueRange(std::size_t)> range_of,
                                       const Job& job, const Constants* known = nullptr);
  static base::Result<UniformMsm> plan(const Points& points, const Job& job) {
    return plan(points, [](std::size_t) { return ValueRange{}; }, job);
  }

  // The MSM has two parts, which need the same seed and can be added in any order. For points
  // outside of G1 or G2, only the result's component in the group is right.
  // REQUIRES: each scalar is less than r, and in its range. This object outlives the result.
  //
  // Returns the terms without a range, with their masks, for a runner to add to `sum`.
  Msm<Params> masked_terms(JacobianPoint<Params>& sum, ScalarOf scalar_of,
                           const MaskSeed& seed) const;
  // Adds the terms with a range, and subtracts the masks. It reads no other scalars.
  base::Status add_rest(JacobianPoint<Params>& sum, ScalarOf scalar_of, const MaskSeed& seed,
                        const Job& job) const;

  [[nodiscard]] const Constants& constants() const { return constants_; }
  [[nodiscard]] std::size_t masked_count() const { return masked_.size(); }
  [[nodiscard]] std::size_t memory_bytes() const {
    return (masked_.size() + short_.size()) * sizeof(std::uint32_t) +
           minimums_.size() * sizeof(std::int16_t);
  }

 private:
  [[nodiscard]] base::UnalignedSpan<AffinePoint<Params>> first_row() const;

  Points points_;
  // Points that are infinity are in neither list. The short terms with the most bits come first.
  std::vector<std::uint32_t> masked_, short_;
  std::vector<std::int16_t> minimums_;  // Each short term has the lower end of its range here.
  std::vector<std::size_t> counts_;     // See ShortTerms.
  Constants constants_;
};

extern template class UniformMsm<G1Params>;
extern template class UniformMsm<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
