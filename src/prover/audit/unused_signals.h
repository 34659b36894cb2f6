#pragma once

#include "prover/audit/keys.h"

namespace zkp::prover::audit::inline ZKP_CURVE {

// Reports the public signals that no constraint uses. Takes the constraints from the .r1cs, or else
// from `zkey`, which may be null. REQUIRES: That key has passed its proof system's checks.
base::Status audit_public_signals(const Files& files, const Key* zkey, Report& report);

}  // namespace zkp::prover::audit::inline ZKP_CURVE
