#pragma once

#include "base/bytes.h"
#include "base/result.h"

// Keys of PLONK and FFLONK. They have no ceremony of their own: a key follows from its circuit and the
// powers of one tau, which ProofSystem::check_key() checks. So only the origin of that tau is open.
namespace zkp::prover {

bool is_universal_key(base::ByteView zkey);

// failed_precondition: the key has the tau of another ceremony; invalid_argument: a damaged file.
// REQUIRES: is_universal_key().
base::Status check_same_tau(base::ByteView zkey, base::ByteView ptau);

}  // namespace zkp::prover
