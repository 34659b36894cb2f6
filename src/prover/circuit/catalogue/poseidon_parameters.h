#pragma once

#include <array>
#include <cstddef>

#include "prover/circuit/catalogue/matrix.h"

// The parameters of Poseidon over BN254, as in circomlib: S-box x^5, 4 full rounds, partial rounds,
// 4 full rounds. The number of partial rounds depends on the width of the state.
// Constants and matrix are not stored, but computed with the generator of the paper (appendix F, an
// 80-bit Grain LFSR).
// Paper: Grassi, Khovratovich, Rechberger, Roy, Schofnegger: "Poseidon: A New Hash Function for
// Zero-Knowledge Proof Systems", USENIX Security 2021.
namespace zkp::prover::circuit {

inline constexpr std::size_t kMaxPoseidonInputs = 16;
inline constexpr std::size_t kPoseidonFullRounds = 8;
// For states of 2, 3, ..., 17 elements. Source: poseidon.circom of circomlib.
inline constexpr std::array<std::size_t, kMaxPoseidonInputs> kPoseidonPartialRounds = {
    56, 57, 56, 60, 60, 63, 64, 63, 60, 66, 60, 65, 70, 60, 64, 68};

// The parameters for one width t. Each round adds its constants to the state, applies the S-box to
// all elements (full round) or to the first one (partial round), and
// multiplies the state by the matrix.
struct PoseidonParameters {
  std::size_t width;
  std::size_t partial_rounds;
  std::vector<Vector> constants;  // per round, t each
  Matrix matrix;
};

// REQUIRES: 1 <= input_count <= 16. The first call takes some milliseconds; the result is then
// cached. Thread-safe.
const PoseidonParameters& poseidon_parameters(std::size_t input_count);

}  // namespace zkp::prover::circuit
