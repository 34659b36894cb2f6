#pragma once

#include <span>
#include <string>
#include <string_view>

#include "base/result.h"

namespace zkp::prover::tools::solidity {

struct ContractOptions {
  std::string name = {};  // By default, it is that of snarkjs, such as Groth16Verifier.
  // An interface as FILE:NAME. NAME alone stands for ./NAME.sol:NAME.
  std::string implements = {};
  // If the public signals have names, a library of constants with their places follows the contract.
  std::span<const std::string> signals = {};

  // Fails with invalid_argument unless the name and the interface can stand in Solidity.
  [[nodiscard]] base::Status check() const;
};

// Returns a Solidity contract that verifies proofs for this key. It fills in the proof system's
// template from api/solidity, and begins with a comment for each warning.
// REQUIRES: a proof system has written the key's JSON, each warning is one line, and the options
// have passed their check.
std::string contract_for(std::string_view verification_key_json,
                         std::span<const std::string> warnings = {},
                         const ContractOptions& options = {});

}  // namespace zkp::prover::tools::solidity
