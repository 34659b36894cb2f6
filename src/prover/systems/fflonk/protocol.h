#pragma once

#include <array>
#include <span>

#include "prover/systems/plonkish/rounds.h"

// FFLONK's prover and verifier both use this header. PLONK's polynomials are packed into three:
//   C0  the fixed polynomials        opened modulo Z0 = X^8 - xi
//   C1  a, b, c, T0                                Z1 = X^4 - xi
//   C2  z, T1, T2                                  Z2 = (X^3 - xi) (X^3 - xi w)
// Here xi is a challenge, w the table's root of unity, a, b and c are the wires, and z is the grand
// product. T0, T1 and T2 are the quotients for the gates, the start of z and the copies. The
// remainder R_i of C_i has the values of its parts as coefficients. One opening proves all three
// (Boneh, Drake, Fisch, Gabizon 2020): W1 commits to F = sum of alpha^i (C_i - R_i) / Z_i, and W2
// shows this at y.
namespace zkp::prover::systems::fflonk::inline ZKP_CURVE {

using math::Fr;
using math::G1Affine;
using plonkish::Fixed;
using plonkish::GateTable;
using plonkish::ProofParts;
using plonkish::VerifierKey;
using enum plonkish::Fixed;

inline constexpr std::size_t kBlindingRows = 2;  // This many last rows hold random values.
inline constexpr std::array kC0Order = {kQl, kQr, kQo, kQm, kQc, kS1, kS2, kS3};
plonkish::FixedCoefficients c0_of(const plonkish::FixedCoefficients& fixed);

// The enums number the parts of a proof. The values begin with the fixed polynomials at xi. "At"
// means at xi, and "Next" means at xi w.
enum Commitment : std::uint8_t { kC1, kC2, kW1, kW2, kCommitmentCount };
enum Value : std::uint8_t {
  kAtA = plonkish::kFixedCount,
  kAtB,
  kAtC,
  kAtZ,
  kNextZ,
  kNextT1,
  kNextT2,
  kHint,
  kValueCount
};

// The Fiat-Shamir challenges. Each method derives one round's challenges from the proof so far.
struct FflonkChallenges {
  plonkish::Copies copies;
  Fr seed, xi, next_xi, alpha, y;

  void after_c1(const VerifierKey& key, std::span<const Fr> public_signals,
                const ProofParts& proof);
  void after_c2(const GateTable& table, const ProofParts& proof);
  void after_values(const ProofParts& proof);
  void after_w1(const ProofParts& proof);

  // Returns Z0(y), Z1(y) and Z2(y).
  [[nodiscard]] std::array<Fr, 3> divisors_at_y() const;
};

// The factors for which C0 + c1 C1 + c2 C2 + f F has the value R0(y) + c1 R1(y) + c2 R2(y) at y.
struct OpeningFactors {
  Fr c1, c2, f;
};
OpeningFactors opening_at_y(const FflonkChallenges& challenges);

// Returns the hint, a proof's last value. It is an inverse, which a contract then need not compute.
Fr hint_of(const GateTable& table, const plonkish::TableAt& at_xi,
           const FflonkChallenges& challenges);

std::unique_ptr<plonkish::Rounds> rounds(const plonkish::Key& key, plonkish::Assignment assignment,
                                         const Job& job);
base::Status check_equation(const VerifierKey& key, std::span<const Fr> public_signals,
                            const ProofParts& proof);

}  // namespace zkp::prover::systems::fflonk::inline ZKP_CURVE
