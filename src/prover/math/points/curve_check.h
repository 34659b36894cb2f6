#pragma once

#include "base/unaligned_span.h"
#include "prover/math/kernels/kernels.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Returns true only if each point has reduced coordinates, and is on its curve or infinity. It can
// return false for a coordinate whose top word is that of the prime, so check them one by one then.
template <class Params>
bool are_surely_on_curve(base::UnalignedSpan<AffinePoint<Params>> points, const Kernels& kernels);

}  // namespace zkp::prover::math::inline ZKP_CURVE
