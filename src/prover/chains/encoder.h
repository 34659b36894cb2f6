#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "prover/systems/curve.h"

// Turns the points and numbers of Groth16 into the bytes that verifiers on other chains read.
namespace zkp::prover::chains {

// docs/guides/chains.md describes the bytes of each encoding.
enum class Encoding : std::uint8_t {
  solana,    // Uncompressed and big-endian, with the point A of a proof negated.
  arkworks,  // Compressed as by the crate ark-serialize, with little-endian signals.
  zcash,     // Compressed and big-endian. It needs three spare bits, which only BLS12-381 has.
};

struct EncodedKey {
  base::Bytes alpha, beta, gamma, delta;
  std::vector<base::Bytes> ic;
};

struct EncodedProof {
  base::Bytes a, b, c;
};

// The encoder for one curve. Each function takes a JSON file of snarkjs, and fails like the reader
// of that file. It has no state, and is thread-safe.
class Encoder {
 public:
  virtual ~Encoder() = default;

  [[nodiscard]] virtual const Curve& curve() const = 0;
  virtual base::Result<EncodedKey> encode_key(std::string_view json, Encoding encoding) const = 0;
  // REQUIRES: If the text is a proof, its points are in their groups.
  virtual base::Result<EncodedProof> encode_proof(std::string_view json,
                                                  Encoding encoding) const = 0;
  virtual base::Result<std::vector<base::Bytes>> encode_signals(std::string_view json,
                                                                Encoding encoding) const = 0;
};

const Encoder& encoder_for(const Curve& curve);

}  // namespace zkp::prover::chains
