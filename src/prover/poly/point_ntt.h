#pragma once

#include <span>

#include "prover/curve/scale.h"

// The transforms of Domain for polynomials whose coefficients are points of G1 or G2. Natural order.
// Threads, errors and preconditions: see curve/scale.h.
// REQUIRES: the number n of points is a power of two, at most 2^Domain::kMostLog.
namespace zkp::prover::poly {

// points[i] = the sum of w^(i k) * points[k]. Reports n / 2 * log2(n) multiplications.
template <class Params>
base::Status forward_points(std::span<curve::AffinePoint<Params>> points,
                            const curve::ScaleOptions& options);

// Its inverse, with n more multiplications.
template <class Params>
base::Status inverse_points(std::span<curve::AffinePoint<Params>> points,
                            const curve::ScaleOptions& options);

}  // namespace zkp::prover::poly
