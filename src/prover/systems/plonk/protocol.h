#pragma once

#include <array>
#include <span>

#include "prover/systems/plonkish/rounds.h"

// This header has the definitions that PLONK's prover and verifier have in common.
namespace zkp::prover::systems::plonk::inline ZKP_CURVE {

using math::Fr;
using math::G1Affine;
using plonkish::Fixed;
using plonkish::GateTable;
using plonkish::ProofParts;
using plonkish::VerifierKey;
using enum plonkish::Fixed;

// A verification key lists its commitments in this order.
inline constexpr std::array kKeyOrder = {kQm, kQl, kQr, kQo, kQc, kS1, kS2, kS3};

// A proof has commitments to the wires, the grand product and the three pieces of the quotient, the
// opening proofs at xi and at xi w, and the values at xi ("At") and at xi w ("Next"). Here xi is a
// challenge, and w the table's root of unity.
enum Commitment : std::uint8_t { kA, kB, kC, kZ, kT1, kT2, kT3, kWxi, kWxiw, kCommitmentCount };
enum Value : std::uint8_t { kAtA, kAtB, kAtC, kAtS1, kAtS2, kNextZ, kValueCount };

// The Fiat-Shamir challenges. Each method derives one round's challenges from the proof so far.
struct PlonkChallenges {
  plonkish::Copies copies;
  Fr alpha, xi, v;

  void after_wires(const VerifierKey& key, std::span<const Fr> public_signals,
                   const ProofParts& proof);
  void after_grand_product(const ProofParts& proof);
  void after_quotient(const ProofParts& proof);
  void after_values(const ProofParts& proof);
};

// Describes the single polynomial that is opened at xi: the linearised identity, plus v, v^2 ...
// times the polynomials whose values are in the proof. The arrays hold the factor of each
// polynomial. The prover applies the factors to polynomials, and the verifier to commitments.
struct OpenedPolynomial {
  std::array<Fr, plonkish::kFixedCount> fixed;
  std::array<Fr, kWxi> committed;
  Fr value;  // The value that this polynomial must have at xi.
};
OpenedPolynomial opening_at_xi(const GateTable& table, std::span<const Fr> public_signals,
                               const ProofParts& proof, const PlonkChallenges& challenges);

std::unique_ptr<plonkish::Rounds> rounds(const plonkish::Key& key, plonkish::Assignment assignment,
                                         const Job& job);
bool is_valid(const VerifierKey& key, std::span<const Fr> public_signals, const ProofParts& proof);

}  // namespace zkp::prover::systems::plonk::inline ZKP_CURVE
