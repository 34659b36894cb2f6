#pragma once

#include "prover/audit/keys.h"

namespace zkp::prover::audit::inline ZKP_CURVE {

// Compares a contract with the one that zkp exports, or else looks for the known faults of snarkjs'
// contracts.
void audit_contract_code(const Key& contract, bool is_strict, Report& report);

}  // namespace zkp::prover::audit::inline ZKP_CURVE
