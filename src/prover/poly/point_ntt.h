#pragma once

#include <span>

#include "prover/curve/scale.h"

// The transforms of Domain for polynomials whose coefficients are points of G1 or G2. Natural order.
// Threads, errors and preconditions: see curve/scale.h.
// REQUIRES: the number n of points is a power of two, at most 2^Domain::kMaxLog.
namespace zkp::prover::poly {

// points[i] = the sum of w^(i k) * points[k]. Reports n / 2 * log2(n) butterflies, each of which
// takes about as long as a multiplication.
template <class Params>
base::Status forward_points(std::span<curve::AffinePoint<Params>> points,
                            const curve::ScaleOptions& options);

// The same for each run of `row` points. Faster than one call for each, if the rows are short.
// REQUIRES: `row` is a power of two, and divides the number of points, which may be any.
template <class Params>
base::Status forward_rows(std::span<curve::AffinePoint<Params>> points, std::size_t row,
                          const curve::ScaleOptions& options);

// The inverse of forward_points(), with n more multiplications.
template <class Params>
base::Status inverse_points(std::span<curve::AffinePoint<Params>> points,
                            const curve::ScaleOptions& options);

}  // namespace zkp::prover::poly
