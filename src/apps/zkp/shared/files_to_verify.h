#pragma once

#include <optional>
#include <string>

#include "base/result.h"

// Reads verification keys, proofs and public signals: snarkjs' JSON as it is, and the files of
// arkworks and gnark converted into it. Errors name the file.
namespace zkp::apps {

// Fails if the file of another prover is not `subject`. With Subject::none, it can be any of them.
base::Result<std::string> read_as_json(const std::string& path, base::Subject subject);

// Returns nothing unless the path names a regular file with a verification key of another prover.
base::Result<std::optional<std::string>> read_foreign_key(const std::string& path);

}  // namespace zkp::apps
