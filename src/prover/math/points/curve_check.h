#pragma once

#include "base/unaligned_span.h"
#include "prover/math/kernels/kernels.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Returns true only if each point has reduced coordinates, and is on its curve or infinity. Once in
// about 2^58 points it returns false although they are, so check them one by one after that.
template <class Params>
bool are_surely_on_curve(base::UnalignedSpan<AffinePoint<Params>> points, const Kernels& kernels);

}  // namespace zkp::prover::math::inline ZKP_CURVE
