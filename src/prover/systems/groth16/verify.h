#pragma once

#include <span>
#include <string>

#include "base/random.h"
#include "prover/curve/fixed_bases_msm.h"
#include "prover/curve/miller_loop.h"
#include "prover/systems/groth16/keys.h"

namespace zkp::prover::groth16 {

struct Verdict {
  bool valid = false;
  std::string reason;  // why it is invalid, such as "the pairing equation does not hold"
};

// Checks e(A, B) = e(alpha, beta) e(IC, gamma) e(C, delta), where IC = ic[0] + the sum of
// public_signals[i] * ic[i + 1]. Also checks that the points of the proof are in G1 and G2. Refuses
// infinity, which an honest prover produces only with negligible probability.
// REQUIRES: the key's points are in G1 and G2.
Verdict verify(const VerifyingKey& key, std::span<const Fr> public_signals, const Proof& proof);

// Precomputed values that make verification faster. At most 0.3 MiB. Preparing a key takes as long
// as one verification with a plain key.
// REQUIRES: the key's points are in G1 and G2.
struct PreparedVerifyingKey {
  explicit PreparedVerifyingKey(VerifyingKey verifying_key);

  VerifyingKey key;
  curve::Fq12 alpha_beta;  // e(alpha, beta)
  curve::PreparedG2 beta2, gamma2, delta2;
  curve::FixedBasesMsm alpha1, ic;
};

// The same verdict, in less time.
Verdict verify(const PreparedVerifyingKey& key, std::span<const Fr> public_signals,
               const Proof& proof);

struct Statement {
  std::span<const Fr> public_signals;
  const Proof* proof;
};

// True if all proofs are valid. An invalid proof is missed with a probability of 2^-128.
// Random linear combination of the pairing equations: n + 3 Miller loops, of which three are
// prepared, and one final exponentiation.
bool verify_batch(const PreparedVerifyingKey& key, std::span<const Statement> statements,
                  base::Random& random, const backend::Kernels& kernels);

// Whether each point of the proof is in its group, and not infinity.
bool has_valid_points(const Proof& proof);

// Error: failed_precondition if a point is infinity or not in its group.
base::Status check_key_points(const VerifyingKey& key);

}  // namespace zkp::prover::groth16
