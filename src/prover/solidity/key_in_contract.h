#pragma once

#include <cstddef>
#include <string>

#include "base/result.h"
#include "prover/solidity/tokens.h"

namespace zkp::prover::solidity {

// Ethereum's contracts are a hundred times smaller, but a file may have many.
inline constexpr std::size_t kMaxContractBytes = 16 << 20;

// The verification key in a contract of any version of zkp or snarkjs, as JSON. Its numbers are not
// checked. This reads where these programs put the key, and cannot tell whether the code uses it.
// invalid_argument: there is no such key, or more than one.
base::Result<std::string> key_in_contract(const Tokens& contract);

}  // namespace zkp::prover::solidity
