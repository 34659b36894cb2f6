#pragma once

#include "prover/job.h"
#include "prover/math/msm/msm.h"

// An MSM for scalars of a few bits, which performs one addition for each bit that a scalar may have,
// and keeps the sum only if that bit is set. No address depends on a scalar.
namespace zkp::prover::math::inline ZKP_CURVE {

struct ShortTerms {
  std::span<const std::uint32_t> indices;  // Scalar i multiplies the point with index indices[i].
  std::span<const std::uint16_t> scalars;
  std::span<const std::size_t> counts;  // Only the first counts[k] scalars may have bit k set.
};

// Adds the terms to `sum`, on the threads of the calling oneTBB arena. All partial sums begin at
// points that are derived from the random `seed`. So whatever the scalars are, only the last addition
// can meet infinity or equal points, which take another time. The only error is `cancelled`.
template <class Params>
base::Status add_bit_by_bit(JacobianPoint<Params>& sum,
                            base::UnalignedSpan<AffinePoint<Params>> points,
                            const ShortTerms& terms, std::uint64_t seed, const Job& job);

}  // namespace zkp::prover::math::inline ZKP_CURVE
