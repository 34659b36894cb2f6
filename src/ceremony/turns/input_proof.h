#pragma once

#include <optional>

#include "ceremony/turns/key_points.h"
#include "ceremony/turns/turns.h"
#include "prover/tools/trusted_setup/groth16/key_contributions.h"

// The input proof of a contribution to a key shows which points its contributor has multiplied.
//
// A contributor divides all points of the challenge by a secret. A coordinator that adds a point of
// IC to each challenge, where C or H has a redundant entry, gets that point divided by delta. With
// that, anybody can change the public signals of any proof, although the final key verifies. Contributors
// could prevent this by making the first key again, but the circuit and the powers of tau are
// several times as large as a challenge.
//
// Instead, we use that the point s in a contribution's proof of knowledge is arbitrary. With the
// secret x and the received points P_i, we choose s so that
//
//   x s = sum of rho^i P_i,   where rho is a hash of the new delta.
//
// Then s is the same sum of the response's points, so the pair reveals nothing that the coordinator
// could not compute. It learns rho only when the challenge is fixed. Later, anybody can compare s
// with the sum of the first key's points. Wrong points pass only if rho is a root of a polynomial of
// a degree below 2^33. The hash of the contribution covers s, and snarkjs accepts any s.
namespace zkp::ceremony::turns::inline ZKP_CURVE {

// Returns rho for the contribution that has resulted in this delta.
math::Fr input_weight(const G1Affine& delta_after);

// Implements Hosting::find_wrong_input().
base::Result<std::optional<std::size_t>> find_wrong_input(const Hosting::Keys& keys,
                                                          std::span<const InputClaim> claims,
                                                          const Job& job, const Pieces& pieces);

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
