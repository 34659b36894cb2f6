#pragma once

#include <span>
#include <string>
#include <string_view>

namespace zkp::prover::solidity {

// The contract that verifies the proofs of this key: its proof system's template in api/solidity,
// filled in. It begins with a comment for each warning.
// REQUIRES: a proof system has written the key's text, and each warning is one line.
std::string contract_for(std::string_view verification_key_json,
                         std::span<const std::string> warnings = {});

}  // namespace zkp::prover::solidity
