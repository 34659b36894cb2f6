#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

#include "prover/chains/encoder.h"

// The chains and libraries for which a proof can be exported, and their limits.
namespace zkp::prover::chains {

struct Target {
  std::string_view name;
  Encoding encoding;
  // The title of the only curve that the target's verifier has. It is empty if that has all.
  std::string_view only_curve = {};
  std::optional<std::size_t> max_signals = {};
};

inline constexpr std::array kTargets = {
    Target{.name = "solana", .encoding = Encoding::solana, .only_curve = "BN254"},
    Target{.name = "arkworks", .encoding = Encoding::arkworks},
    Target{.name = "sui", .encoding = Encoding::arkworks, .max_signals = 8},
    Target{.name = "aptos", .encoding = Encoding::arkworks},
    Target{.name = "ton", .encoding = Encoding::zcash, .only_curve = "BLS12-381"},
    Target{.name = "cardano", .encoding = Encoding::zcash, .only_curve = "BLS12-381"},
};

}  // namespace zkp::prover::chains
