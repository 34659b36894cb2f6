#pragma once

#include <string>
#include <string_view>

namespace zkp::prover::solidity {

// The contract that verifies the proofs of this key: its proof system's template in api/solidity,
// filled in. REQUIRES: a proof system has written the text.
std::string contract_for(std::string_view verification_key_json);

}  // namespace zkp::prover::solidity
