#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/systems/groth16/formats/solidity.h"

namespace zkp::prover::groth16 {
namespace {

// A field element as snarkjs prints it: a quoted 256-bit hexadecimal number.
template <class Field>
std::string word(const Field& value) {
  const field::Limbs limbs = value.to_standard();
  return fmt::format("\"0x{:016x}{:016x}{:016x}{:016x}\"", limbs[3], limbs[2], limbs[1], limbs[0]);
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

}  // namespace zkp::prover::groth16
