#pragma once

#include <optional>
#include <string>

#include "base/result.h"
#include "cli/output/answer.h"
#include "statement/statement.h"

namespace zkp::apps {

// Finds a proof and its signals in one JSON text: a network's task or its result, the result of
// fullProve() or of iden3's tools, or a proof with its signals beside its points. The signals are
// empty if the text has none. Returns nothing for other JSON. Fails with invalid_argument if a task
// has no proof, or if the text has two different proofs or lists of signals.
base::Result<std::optional<statement::JsonProof>> find_proof(std::string_view text);

// Returns the arguments of the Solidity verifier for a task's proof, as snarkjs prints them.
base::Result<std::string> calldata_of(const cli::Json& answer);

}  // namespace zkp::apps
