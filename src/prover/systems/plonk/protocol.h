#pragma once

#include <array>
#include <span>

#include "prover/systems/plonkish/rounds.h"

// What PLONK's prover and verifier share.
namespace zkp::prover::plonk {

using curve::G1Affine;
using field::Fr;
using plonkish::Fixed;
using plonkish::Proof;
using plonkish::Table;
using plonkish::VerifyingKey;
using enum plonkish::Fixed;

// Of the commitments in a verification key.
inline constexpr std::array kKeyOrder = {kQm, kQl, kQr, kQo, kQc, kS1, kS2, kS3};

// The parts of a proof: commitments to the wires, the grand product and the quotient's three pieces;
// the proofs of the openings at xi and at xi w; and the values there.
enum Commitment : std::uint8_t { kA, kB, kC, kZ, kT1, kT2, kT3, kWxi, kWxiw, kCommitmentCount };
enum Value : std::uint8_t { kAtA, kAtB, kAtC, kAtS1, kAtS2, kNextZ, kValueCount };

// Each function derives the challenges of a round from the parts that the proof has by then.
struct Challenges {
  plonkish::Copies copies;
  Fr alpha, xi, v;

  void after_wires(const VerifyingKey& key, std::span<const Fr> public_signals, const Proof& proof);
  void after_grand_product(const Proof& proof);
  void after_quotient(const Proof& proof);
  void after_values(const Proof& proof);
};

// The one polynomial that is opened at xi: the linearised identity plus v, v^2 ... times the
// polynomials whose values the proof has. The prover sums polynomials, the verifier commitments.
struct Opening {
  std::array<Fr, plonkish::kFixedCount> fixed;  // factors
  std::array<Fr, kWxi> committed;
  Fr value;
};
Opening opening_at_xi(const Table& table, std::span<const Fr> public_signals, const Proof& proof,
                      const Challenges& challenges);

std::unique_ptr<plonkish::Rounds> rounds(const plonkish::Key& key, plonkish::Assignment assignment,
                                         const Job& job);
bool is_valid(const VerifyingKey& key, std::span<const Fr> public_signals, const Proof& proof);

}  // namespace zkp::prover::plonk
