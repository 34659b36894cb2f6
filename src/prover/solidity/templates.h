#pragma once

#include <span>

namespace zkp::prover::solidity {

// The files of api/solidity, in the order of their names.
std::span<const char* const> templates();

}  // namespace zkp::prover::solidity
