#pragma once

#include <vector>

#include "prover/job.h"
#include "prover/math/msm/msm.h"

// Random linear combinations, which compare long lists of points cheaply.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Returns random 128-bit scalars. Two different lists of points have the same MSM with these
// scalars with probability 2^-128, so comparing the MSMs compares the lists.
std::vector<math::Uint256> random_weights(std::size_t count, base::Random& random);

template <class Params>
base::Result<math::AffinePoint<Params>> affine_msm(
    std::span<const math::AffinePoint<Params>> points, std::span<const math::Uint256> weights,
    const Job& job) {
  ZKP_TRY(const math::JacobianPoint<Params> sum,
          math::msm(points, weights, job.kernels, {.stop = job.stop}));
  return sum.to_affine();
}

// Evaluates a polynomial at all n-th roots of unity, where n is the number of coefficients. Returns
// the values in standard form. REQUIRES: n is a power of two.
base::Result<std::vector<math::Uint256>> evaluate_on_domain(std::vector<math::Fr> coefficients,
                                                            const Job& job);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
