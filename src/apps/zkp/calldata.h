#pragma once

#include <string>

#include "base/result.h"
#include "cli/output/answer.h"
#include "statement/statement.h"

namespace zkp::apps {

// Returns whether a file holds a network's answer, which is a task or its result.
bool is_task(const Json& answer);

// Returns the proof in such an answer, or in the result of JavaScript's fullProve(). Fails with
// invalid_argument if that lacks the proof or the public signals.
base::Result<statement::Proof> proof_in_task(const Json& answer);

// Returns the arguments of the Solidity verifier for that proof, as snarkjs prints them.
base::Result<std::string> calldata_of(const Json& answer);

}  // namespace zkp::apps
