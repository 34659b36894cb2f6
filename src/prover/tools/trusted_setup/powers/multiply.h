#pragma once

#include "prover/math/msm/scale.h"
#include "prover/tools/trusted_setup/powers_contributions.h"
#include "prover/tools/trusted_setup/powers_sections.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// Multiplies points of a section by the secrets of a contributor. `first` is the index of points[0]
// in the section. REQUIRES: there is at least one point, and all are in their group.
template <class Params>
base::Status multiply(const ContributorKey& key, const PowersSection<Params>& section,
                      std::size_t first, std::span<math::AffinePoint<Params>> points,
                      const math::ScaleOptions& options) {
  const auto& [tau, alpha, beta] = key.secrets.reveal();
  base::SecretVector<math::Fr> secret_factors(points.size());
  const std::span<math::Fr> factors = secret_factors.reveal_mutable();
  factors[0] = tau.power(first);
  if (section.id == ptau_section::kAlphaTauG1) factors[0] *= alpha;
  if (section.id >= ptau_section::kBetaTauG1) factors[0] *= beta;
  for (std::size_t i = 1; i < factors.size(); ++i) factors[i] = factors[i - 1] * tau;
  return math::scale_by_secrets(points, [factors](std::size_t i) { return factors[i]; }, options);
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
