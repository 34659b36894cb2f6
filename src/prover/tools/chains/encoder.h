#pragma once

#include <string_view>
#include <vector>

#include "prover/engine/curve.h"

// Turns the points and numbers of Groth16 into the bytes that verifiers on other chains read.
namespace zkp::prover::tools::chains {

// docs/guides/verifiers.md#other-chains describes the bytes of each encoding.
struct Encoding {
  bool is_compressed = false;
  bool is_little_endian = false;
  bool has_little_endian_signals = false;
  bool negates_a = false;
  bool flags_infinity = true;  // Otherwise the point at infinity is all zeros.
  // A coordinate of G2 is usually one long number, whose more significant part is the imaginary one.
  bool has_real_part_first = false;
  std::size_t count_bytes = 0;  // The size of the count that precedes the list IC, if there is one.
  bool counts_signals = false;  // Such a count also precedes the signals.
  bool has_little_endian_counts = false;  // Otherwise counts have the byte order of the signals.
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
