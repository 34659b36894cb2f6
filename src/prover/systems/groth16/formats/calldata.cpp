// Writes a proof as the arguments of its Solidity verifier.
#include "prover/systems/groth16/formats/calldata.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/circom/formats/json_values.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// Formats field elements as snarkjs does: as a list of quoted words, with a space after each comma.
template <class Field>
std::string list_of(const std::vector<Field>& values, std::string_view comma = ", ") {
  std::vector<std::string> words;
  for (const Field& value : values) {
    for (const std::string& word : circom::hex_words(value.to_standard()))
      words.push_back('"' + word + '"');
  }
  return fmt::format("[{}]", fmt::join(words, comma));
}

// The precompiled contracts for BN254 take the coefficient of u first, and those of EIP-2537 last.
std::string list_of(const math::Fq2& value) {
  constexpr bool kIsBn = math::curve_constants::kFamily == math::curves::Family::bn;
  return list_of<math::Fq>({kIsBn ? value.c1 : value.c0, kIsBn ? value.c0 : value.c1});
}

}  // namespace

std::string write_solidity_calldata(const Proof& proof, std::span<const math::Fr> public_signals) {
  return fmt::format("{},[{},{}],{},{}", list_of<math::Fq>({proof.a.x, proof.a.y}),
                     list_of(proof.b.x), list_of(proof.b.y),
                     list_of<math::Fq>({proof.c.x, proof.c.y}),
                     list_of<math::Fr>({public_signals.begin(), public_signals.end()}, ","));
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
