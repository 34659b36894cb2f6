#pragma once

#include <functional>
#include <optional>
#include <stop_token>

#include "base/bytes.h"
#include "base/random.h"
#include "prover/systems/groth16/keys.h"
#include "prover/systems/groth16/prove.h"

// Checks that a .zkey or a key of arkworks is intact, and that it belongs to an .r1cs.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// What is known about a circuit after its files have been checked.
struct CircuitFacts {
  VerifyingKey verifying;
  KeySizes sizes;
  std::uint32_t constraint_count = 0;
};

struct CircuitCheckOptions {
  const math::Kernels& kernels;
  base::Random& random;
  std::stop_token stop = {};
  // An optional callback for each part of a file that has been read, to release its memory.
  std::function<void(base::ByteView part)> evict = {};
};

// Checks that the key is complete and belongs to the constraint system (.r1cs):
//   - Sizes match, and all numbers are below their prime.
//   - Each point is on its curve and in its subgroup. The header is checked as in read_zkey().
//   - Matrices A and B match the constraint system (error probability below 2^-200). A key has no
//     matrix C, in which circom puts the linear constraints, so these can differ.
//   - B1 and B2 are the same multiples of the generators (error probability 2^-64).
// Without an .r1cs, the matrices need only the form that every key has: entries within their sizes,
// and last rows that bind the public signals. trusted_setup::verify_key() checks whether the points of
// A, B, C and H belong to these matrices, and find_key_flaws() whether proofs can be forged.
//
// Reads each file from front to back, and the matrices a second time if there is no .r1cs. Runs on
// the threads of the calling TBB arena. Allocates a few MiB, plus 32 bytes for every 1024 wires and
// rows. Fails with invalid_argument, whose subject is the file at fault, or with cancelled.
base::Result<CircuitFacts> check_circuit_files(std::optional<base::ByteView> r1cs,
                                               base::ByteView zkey,
                                               const CircuitCheckOptions& options);

// Checks that each point of a key is the one that development_key() makes with this trapdoor, with
// an error probability of 2^-64. `trapdoor_bytes` are those of the struct Trapdoor. Allocates 128
// bytes for each wire. REQUIRES: check_circuit_files() has accepted the key with this system.
base::Status check_development_key(const circom::ConstraintSystem& system, base::ByteView zkey,
                                   base::ByteView trapdoor_bytes,
                                   const CircuitCheckOptions& options);

// Checks only the sizes and the matrices.
base::Status check_constraint_system(base::ByteView r1cs, base::ByteView zkey,
                                     const CircuitCheckOptions& options);

// Returns what the circuit hash of a development key begins with: see kMarkOfConstraints.
base::Result<base::Bytes> mark_of_constraints(base::ByteView r1cs);
// Compares that mark if the key has one, and otherwise works like check_constraint_system(). It finds
// mistakes, and not fraud, because anybody can write the mark.
base::Status check_made_for(base::ByteView r1cs, base::ByteView zkey,
                            const CircuitCheckOptions& options);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
