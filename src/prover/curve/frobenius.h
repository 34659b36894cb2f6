#pragma once

#include "prover/curve/point.h"

namespace zkp::prover::curve {

// The endomorphism psi of the twist: untwist, q-power Frobenius map, twist. psi(P) = q * P for P in
// G2.
G2Affine frobenius(const G2Affine& p);
G2 frobenius(const G2& p);

}  // namespace zkp::prover::curve
