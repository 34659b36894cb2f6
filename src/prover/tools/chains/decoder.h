#pragma once

#include <optional>
#include <string>

#include "prover/tools/chains/targets.h"

// Reads back what export_for() has written, so that the very bytes for a chain can be verified.
namespace zkp::prover::tools::chains {

// The decoder for one curve. It has no state, and is thread-safe.
class Decoder {
 public:
  virtual ~Decoder() = default;

  [[nodiscard]] virtual const engine::Curve& curve() const = 0;
  // Returns snarkjs' JSON for the bytes of a verification key, a proof or public signals. Returns
  // nothing unless the encoder would write exactly these bytes.
  [[nodiscard]] virtual std::optional<std::string> decode(base::Subject part, base::ByteView bytes,
                                                          Encoding encoding) const = 0;
};

// Does the same for a file with one part, or with the JSON of export_for(). The curve is that of
// `key_json`, and is searched if that is empty. Fails with invalid_argument.
base::Result<std::string> read_export(const Target& target, base::Subject part, base::ByteView file,
                                      std::string_view key_json);

}  // namespace zkp::prover::tools::chains
