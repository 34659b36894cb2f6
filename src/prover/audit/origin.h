#pragma once

#include "prover/audit/keys.h"

// Checks whether a key was made from the circuit and the powers of tau that it comes with.
namespace zkp::prover::audit::inline ZKP_CURVE {

// Checks each number and point of a .zkey, and compares it with the .r1cs and the .wasm. Returns
// whether the key is intact. Only `cancelled` and unreadable files are errors, as in the next
// function.
base::Result<bool> audit_zkey(const Key& key, const Files& files, const Job& job, Report& report);

// Makes the key again, or verifies its ceremony. REQUIRES: `ptau` is null or has the key's secrets.
base::Status audit_origin(const Key& key, const Files& files, const File* ptau, const Job& job,
                          Report& report);

}  // namespace zkp::prover::audit::inline ZKP_CURVE
