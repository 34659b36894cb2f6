#pragma once

#include "base/os/new_file.h"
#include "prover/math/msm/scale.h"
#include "prover/tools/trusted_setup/pieces.h"
#include "prover/tools/trusted_setup/powers_contributions.h"
#include "prover/tools/trusted_setup/powers_sections.h"

// The ways to contribute to powers of tau. Secrets are drawn from a generator, never leave the
// memory, and are wiped. Points are first checked to be in their subgroup, because multiplying
// others would leak information about the secrets. tools/powers_of_tau.h describes threads and
// errors.
namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// Writes the .ptau with one more contribution to the empty file `out`, and returns that
// contribution. For a beacon, the result matches snarkjs' file byte for byte.
// REQUIRES: check_parameters(parameters) succeeds.
base::Result<PowersContribution> contribute(base::ByteView ptau, math::ChaCha& generator,
                                            const ContributionInfo& parameters, base::NewFile& out,
                                            const Job& job, const Pieces& pieces = {});

// Writes the response to a challenge (exchange.h).
base::Result<ResponseHashes> respond(base::ByteView challenge, math::ChaCha& generator,
                                     const base::Append& out, const Job& job,
                                     const Pieces& pieces = {});

// Works like contribute() for the contribution in a response. The result matches snarkjs' file.
base::Result<PowersContribution> import_response(const Import& import, base::NewFile& out,
                                                 const Job& job, const Pieces& pieces = {});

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
