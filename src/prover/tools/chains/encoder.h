#pragma once

#include <string_view>
#include <vector>

#include "prover/engine/curve.h"
#include "prover/tools/chains/encoding.h"

// Turns the points and numbers of Groth16 into the bytes that verifiers on other chains read.
namespace zkp::prover::tools::chains {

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

  [[nodiscard]] virtual const engine::Curve& curve() const = 0;
  virtual base::Result<EncodedKey> encode_key(std::string_view json, Encoding encoding) const = 0;
  // REQUIRES: If the text is a proof, its points are in their groups.
  virtual base::Result<EncodedProof> encode_proof(std::string_view json,
                                                  Encoding encoding) const = 0;
  virtual base::Result<std::vector<base::Bytes>> encode_signals(std::string_view json,
                                                                Encoding encoding) const = 0;
};

const Encoder& encoder_for(const engine::Curve& curve);

}  // namespace zkp::prover::tools::chains
