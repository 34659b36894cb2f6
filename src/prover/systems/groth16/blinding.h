#pragma once

#include "base/random.h"
#include "prover/systems/groth16/keys.h"

// Blinding adds the randomness that makes a proof zero-knowledge (docs/PREPARED_KEYS.md).
// No branch and no address in it depends on the blinding factors or on the unblinded points.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The proof whose blinding factors are both zero. It is as secret as the witness.
struct Unblinded {
  math::G1 a;
  math::G2 b;
  math::G1 c;
};

// Returns (A / u, u (B + s delta), C + s A) for uniformly random u != 0 and s. This proves the same
// statement as (A, B, C), and has the distribution of an ordinary proof: the first two points are
// uniform and independent, and they determine the third.
// Unlike blind(), it does not need B in G1, which saves an MSM.
// REQUIRES: A is in G1 and not infinity, B is in G2, and delta is a generator of G2.
Proof rerandomize(const Unblinded& proof, const G2Affine& delta, base::Random& random);

// The blinding factors r and s of Groth 2016, which are uniformly random elements of Fr.
struct Blinding {
  Fr r, s;
};

// Blinds as in Groth 2016, section 3.2. Unlike rerandomize(), it has no preconditions on the
// points. `b1` is B in G1.
Proof blind(const Unblinded& proof, const math::G1& b1, const ProvingKeyHeader& key,
            const Blinding& blinding);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
