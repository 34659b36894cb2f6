#pragma once

#include <cstddef>
#include <string>

#include "base/result.h"
#include "prover/tools/solidity/tokens.h"

// Extracts the verification key from the source of a Solidity verifier.
namespace zkp::prover::tools::solidity {

// The largest source that is read. One contract is far smaller, but a file may contain many.
inline constexpr std::size_t kMaxContractBytes = 16 << 20;
// A key for BLS12-381 follows these words. Its coordinates do not fit into constants of 256 bits.
inline constexpr std::string_view kPackedKey = "bytes private constant KEY =";

// Returns, as JSON, the verification key in a contract from any version of zkp or snarkjs. It looks
// where these programs put the key, and checks neither the numbers nor that the code uses them.
// Fails with invalid_argument if there is no such key, or more than one.
base::Result<std::string> key_in_contract(const SourceTokens& contract);

}  // namespace zkp::prover::tools::solidity
