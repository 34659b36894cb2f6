#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "base/secret.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/math/pairing/pairing.h"
#include "prover/tools/powers_of_tau.h"
#include "prover/tools/trusted_setup/parameters.h"
#include "prover/tools/trusted_setup/resumed_hash.h"

// The contributions to a powers-of-tau ceremony, which are in section 7 of a .ptau.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

using math::G1Affine;
using math::G2Affine;
using math::Multiplication;
using math::same_ratio;

// A proof that a contributor knew the secret x. `g1` has a random point s and x times s. `g2` is x
// times a point of G2 that is derived from these two and the challenge.
struct KnowledgeProof {
  Multiplication<G1Affine> g1;
  G2Affine g2;
};

// The indices of a contributor's three secrets in the arrays below.
inline constexpr std::uint8_t kTau = 0, kAlpha = 1, kBeta = 2;
using KnowledgeProofs = std::array<KnowledgeProof, 3>;
inline constexpr std::size_t kProofsBytes = 6 * sizeof(G1Affine) + 3 * sizeof(G2Affine);

struct PowersContribution : PowersRecord {
  // The products of all secrets so far, times the generators: the file's first non-trivial points.
  G1Affine tau_g1, alpha_g1, beta_g1;
  G2Affine tau_g2, beta_g2;
  KnowledgeProofs proofs;
  SavedHash before_proofs{};  // The state of the hash `response` before the proofs.
};

// The saved hash uses 208 bytes. snarkjs reserves 8 more.
inline constexpr std::size_t kPartialHashBytes = 216;
inline constexpr std::size_t kUnnamedPowersContributionBytes =
    3 * sizeof(G1Affine) + 2 * sizeof(G2Affine) + kProofsBytes + kPartialHashBytes +
    sizeof(TranscriptHash) + kEmptyParametersBytes;

// Checks the curve and subgroup of each point after the first `trusted_count` contributions, but
// not the proofs of knowledge.
base::Result<std::vector<PowersContribution>> read_powers_contributions(
    const circom::PtauLayout& layout, std::size_t trusted_count = 0);

// Returns the bytes of section 7.
base::Bytes write_powers_contributions(std::span<const PowersContribution> contributions);

// Returns what the first contribution continues from: the generators and a new ceremony's hashes.
PowersContribution ceremony_start(std::uint32_t ceremony_power);

// Encodes the proofs for a hash or for the end of a response: the G1 points, then the G2 points.
base::Bytes uncompressed_proofs(const KnowledgeProofs& proofs);

struct ContributorKey {
  base::Secret<std::array<math::Fr, 3>> secrets;
  KnowledgeProofs proofs;
};
// Draws the secrets from a generator, and makes their proofs for this challenge.
ContributorKey draw_key(math::ChaCha& generator, const TranscriptHash& challenge);

// Returns the point of G2 that a proof multiplies by its secret. `what` is kTau, kAlpha or kBeta.
G2Affine proof_base(std::uint8_t what, const TranscriptHash& challenge,
                    const Multiplication<G1Affine>& g1);

// Returns the hash of the initial powers of a ceremony, which are all generators. REQUIRES: 1 <=
// power <= kMaxPower.
TranscriptHash first_challenge(std::uint32_t power);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
