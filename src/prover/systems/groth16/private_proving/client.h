#pragma once

#include <array>

#include "base/os/system_random.h"
#include "base/random.h"
#include "prover/systems/groth16/keys.h"
#include "prover/systems/groth16/private_proving/encoding.h"
#include "prover/systems/private_proving.h"

// The client's side of private proving: three operators prove together, and none of them learns
// anything about the witness. docs/PRIVATE_PROVING.md has the protocol and the proofs of its
// security. Its names are also used here: w is the witness, rho the random vector, v_x the share of
// operator x, A_x, B_x and C_x are its answer, and u and s blind the proof.
//
// A client that repeats an attempt calls split() again, and never sends a share twice: two shares of
// one attempt reveal the witness. `random` must be base::SystemRandom, except in tests.
namespace zkp::prover::private_proving {

inline constexpr std::size_t kOperators = PrivateProving::kOperators;

struct Attempt {
  std::array<Share, kOperators> shares;  // v_1, v_2, v_3; each for one operator only
  std::vector<Fr> public_signals;        // of the proof
};

// Checks the witness w and splits it: v_x = w + x rho, for a new rho.
// Errors: failed_precondition if w does not satisfy the constraints, without saying which one;
// invalid_argument if it has the wrong size.
base::Result<Attempt> split(const circuit::ConstraintSystem& system, const circuit::Witness& w,
                            base::Random& random);

// Checks the answers of the operators 1, 2 and 3 (see read_answer()), and makes a proof with the
// distribution of groth16::prove(). The proof is valid.
// data_loss if an answer is wrong, always with the same message. Nothing but this fact may leave the
// client.
// REQUIRES: the key's points are in their groups, and its delta is that of the operators' key.
base::Result<groth16::Proof> combine(const groth16::VerifyingKey& key,
                                     std::span<const Fr> public_signals,
                                     const std::array<base::ByteView, kOperators>& answers,
                                     base::Random& random);

}  // namespace zkp::prover::private_proving
