#pragma once

#include <string>

#include "base/result.h"
#include "cli/output/answer.h"

namespace zkp::apps {

// The arguments of the Solidity verifier for a proof, as snarkjs prints them. `answer` is a task or its result:
// an object with `proof` and `public_signals`. invalid_argument if it has none.
base::Result<std::string> calldata_of(const Json& answer);

}  // namespace zkp::apps
