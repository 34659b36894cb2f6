#pragma once

#include <span>

#include "prover/math/kernels/kernels.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Gives each point one of the two values of y that its x has on the curve. If there is none, the
// point ends up off the curve. All points share their exponentiations' steps, so that the kernels
// can work on vectors. The time depends on the values.
void find_y(std::span<G1Affine> points, const Kernels& kernels);
void find_y(std::span<G2Affine> points, const Kernels& kernels);

}  // namespace zkp::prover::math::inline ZKP_CURVE
