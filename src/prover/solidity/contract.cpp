#include "prover/solidity/contract.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include <nlohmann/json.hpp>

#include "base/assert.h"
#include "prover/solidity/ejs.h"
#include "prover/solidity/templates.h"

namespace zkp::prover::solidity {

std::string contract_for(std::string_view verification_key_json,
                         std::span<const std::string> warnings) {
  // The protocols are in the order of templates().
  constexpr std::array<std::string_view, 3> kProtocols = {"fflonk", "groth16", "plonk"};
  ZKP_ASSERT(templates().size() == kProtocols.size());

  const auto key = nlohmann::json::parse(verification_key_json, nullptr, false);
  ZKP_ASSERT(key.is_object());
  const auto index = static_cast<std::size_t>(
      std::ranges::find(kProtocols, key.value("protocol", "")) - kProtocols.begin());
  ZKP_ASSERT(index < kProtocols.size());
  std::string text;
  for (const std::string& warning : warnings) text += "// WARNING: " + warning + ".\n";
  return text + render_ejs(templates()[index], key);
}

}  // namespace zkp::prover::solidity
