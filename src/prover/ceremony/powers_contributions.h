#pragma once

#include <vector>

#include "prover/ceremony/parameters.h"
#include "prover/ceremony/transcript.h"
#include "prover/curve/same_ratio.h"
#include "prover/formats/ptau_layout.h"

// The contributions to a powers-of-tau ceremony: section 7 of a .ptau.
namespace zkp::prover::ceremony {

using curve::G1Affine;
using curve::G2Affine;
using curve::Multiplication;
using curve::same_ratio;

// Proves that a contributor knew the secret x: the points s and x s of G1, and x times a point of
// G2 that is derived from them and the challenge.
struct KnowledgeProof {
  Multiplication<G1Affine> g1;
  G2Affine g2;
};

struct PowersContribution {
  // The first powers in the file after this contribution.
  G1Affine tau_g1, alpha_g1, beta_g1;
  G2Affine tau_g2, beta_g2;
  KnowledgeProof tau, alpha, beta;
  TranscriptHash response{};        // hash of the previous challenge, the new powers and the proofs
  TranscriptHash next_challenge{};  // hash of the response and the new powers
  Parameters parameters;
};

// Checks the curve and subgroup of each point, but not the proofs of knowledge.
base::Result<std::vector<PowersContribution>> read_powers_contributions(
    const formats::PtauLayout& layout);

// The point of G2 that a proof multiplies by its secret. `what` is 0 for
// tau, 1 for alpha, 2 for beta.
G2Affine proof_base(std::uint8_t what, const TranscriptHash& challenge,
                    const Multiplication<G1Affine>& g1);

}  // namespace zkp::prover::ceremony
