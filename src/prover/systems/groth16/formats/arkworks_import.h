#pragma once

#include <optional>

#include "base/result.h"
#include "prover/job.h"
#include "prover/systems/groth16/keys.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Converts a key of arkworks into a .zkey with the same verification key. A key without matrices
// takes them from the .r1cs, and any other key is compared with it. Runs on the threads of the
// calling oneTBB arena. Fails with invalid_argument, whose subject is the file at fault, or with
// cancelled.
base::Result<base::Bytes> import_arkworks_key(base::ByteView key,
                                              std::optional<base::ByteView> r1cs, const Job& job);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
