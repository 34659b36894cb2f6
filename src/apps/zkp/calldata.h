#pragma once

#include <string>

#include "base/result.h"
#include "cli/output/answer.h"

namespace zkp::apps {

// Returns the arguments of the Solidity verifier, as snarkjs prints them. `answer` is a task or its
// result. Fails with invalid_argument if that lacks `proof` or `public_signals`.
base::Result<std::string> calldata_of(const Json& answer);

}  // namespace zkp::apps
