// Writes a proof as the arguments of its Solidity verifier.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/formats/json_values.h"
#include "prover/systems/groth16/formats/solidity.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {
namespace {

// Formats a field element as snarkjs does, as a quoted hexadecimal number of 256 bits.
template <class Field>
std::string word(const Field& value) {
  return fmt::format("\"{}\"", formats::hex_word(value.to_standard()));
}

std::string pair(const field::Fq& first, const field::Fq& second) {
  return fmt::format("[{}, {}]", word(first), word(second));
}

}  // namespace

// snarkjs puts a space after each comma.
std::string write_solidity_calldata(const Proof& proof, std::span<const field::Fr> public_signals) {
  std::vector<std::string> signals;
  for (const field::Fr& signal : public_signals) signals.push_back(word(signal));
  return fmt::format("{},[{},{}],{},[{}]", pair(proof.a.x, proof.a.y),
                     pair(proof.b.x.c1, proof.b.x.c0), pair(proof.b.y.c1, proof.b.y.c0),
                     pair(proof.c.x, proof.c.y), fmt::join(signals, ","));
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
