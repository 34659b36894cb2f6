#include "prover/tools/chains/encoder.h"

#include "prover/engine/all_curves.h"
#include "prover/engine/this_curve.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/tools/chains/point_bytes.h"

namespace zkp::prover::tools::chains::inline ZKP_CURVE {
namespace {

using base::Bytes;

class ThisEncoder final : public Encoder {
 public:
  [[nodiscard]] const engine::Curve& curve() const override { return engine::this_curve(); }

  base::Result<EncodedKey> encode_key(std::string_view json, Encoding encoding) const override {
    ZKP_TRY(const auto key, systems::groth16::read_verification_key_json(json));
    EncodedKey encoded = {.alpha = encode(key.alpha1, encoding),
                          .beta = encode(key.beta2, encoding),
                          .gamma = encode(key.gamma2, encoding),
                          .delta = encode(key.delta2, encoding),
                          .ic = {}};
    for (const auto& point : key.ic) encoded.ic.push_back(encode(point, encoding));
    return encoded;
  }

  base::Result<EncodedProof> encode_proof(std::string_view json, Encoding encoding) const override {
    ZKP_TRY(const auto proof, systems::groth16::read_proof_json(json));
    return EncodedProof{.a = encode(encoding.negates_a ? -proof.a : proof.a, encoding),
                        .b = encode(proof.b, encoding),
                        .c = encode(proof.c, encoding)};
  }

  base::Result<std::vector<Bytes>> encode_signals(std::string_view json,
                                                  Encoding encoding) const override {
    ZKP_TRY(const auto signals, circom::read_public_json(json));
    std::vector<Bytes> encoded;
    for (const math::Fr& signal : signals) {
      encoded.push_back(bytes_of_number(signal, encoding.has_little_endian_signals));
    }
    return encoded;
  }
};

}  // namespace
}  // namespace zkp::prover::tools::chains::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const tools::chains::Encoder& implementation<tools::chains::Encoder, CurveId::ZKP_CURVE>() {
  static const tools::chains::ThisEncoder kOnly;
  return kOnly;
}

}  // namespace zkp::prover::engine
