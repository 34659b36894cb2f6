#include "prover/tools/chains/solidity_call.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/hex.h"
#include "base/keccak.h"
#include "prover/engine/systems.h"
#include "statement/proof_systems.h"

namespace zkp::prover::tools::chains {
namespace {

using nlohmann::ordered_json;
using Words = std::vector<std::string>;

constexpr std::size_t kWordDigits = 64, kSelectorBytes = 4;

Words words_in(std::string_view text) {
  Words words;
  for (std::size_t at = 0; (at = text.find("0x", at)) != std::string_view::npos; ++at) {
    words.emplace_back(text.substr(at, 2 + kWordDigits));
  }
  return words;
}

// The parameters of verifyProof() in api/solidity. All have fixed sizes, so their ABI encoding is
// their words in a row.
struct Parameters {
  std::string types;
  ordered_json values = ordered_json::array();
};

Parameters parameters_of_proof(std::string_view system, const Words& words) {
  if (system != statement::kGroth16) {
    return {fmt::format("{}[{}]", system == "fflonk" ? "bytes32" : "uint256", words.size()),
            ordered_json::array({words})};
  }
  const std::ptrdiff_t size = std::ssize(words) / 4;
  const auto quarter = [&](std::ptrdiff_t i) {
    return Words(words.begin() + i * size, words.begin() + (i + 1) * size);
  };
  return {
      fmt::format("uint256[{0}],uint256[{0}][2],uint256[{0}]", size),
      ordered_json::array({quarter(0), ordered_json::array({quarter(1), quarter(2)}), quarter(3)})};
}

}  // namespace

base::Result<ordered_json> solidity_call(const statement::JsonProof& proof) {
  const systems::ProofSystem& system = engine::system_of_json(proof.proof_json);
  ZKP_CHECK(system.check_proof_points(proof.proof_json));
  // The proof system knows the order of the words. The last list of its text has the signals.
  ZKP_TRY(const std::string text, system.solidity_calldata(proof));
  const Words points = words_in(text.substr(0, text.rfind('[')));
  Words signals = words_in(text.substr(text.rfind('[')));
  // Solidity has no empty arrays. FFLONK's contract takes a zero instead, and the others nothing.
  if (signals.empty() && system.name() == "fflonk") {
    signals.push_back("0x" + std::string(kWordDigits, '0'));
  }
  auto [types, values] = parameters_of_proof(system.name(), points);
  if (!signals.empty()) {
    types += fmt::format(",uint256[{}]", signals.size());
    values.push_back(signals);
  }
  const std::string signature = fmt::format("verifyProof({})", types);
  const auto hash = base::keccak256(base::as_bytes(signature));
  std::string encoded;
  for (const std::string& word : points) encoded.append(word, 2);
  for (const std::string& word : signals) encoded.append(word, 2);
  const std::string data = "0x" + base::to_hex(std::span(hash).first(kSelectorBytes)) + encoded;
  return ordered_json{{"signature", signature},    {"arguments", values}, {"proof", points},
                      {"public_signals", signals}, {"data", data},        {"text", text},
                      {"encoded", "0x" + encoded}};
}

}  // namespace zkp::prover::tools::chains
