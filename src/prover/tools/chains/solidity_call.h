#pragma once

#include <nlohmann/json_fwd.hpp>

#include "base/result.h"
#include "statement/statement.h"

namespace zkp::prover::tools::chains {

// Returns the call of the proof's Solidity verifier, as the object that zkp_export_calldata() in
// include/zkp.h describes. Fails like the readers of the two texts, or if a point is not in its
// group, for which a contract would use up nearly all gas.
base::Result<nlohmann::ordered_json> solidity_call(const statement::JsonProof& proof);

}  // namespace zkp::prover::tools::chains
