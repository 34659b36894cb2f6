#include "prover/chains/encoder.h"

#include <algorithm>

#include "prover/curves/all_curves.h"
#include "prover/formats/point_sign.h"
#include "prover/per_curve/this_curve.h"
#include "prover/systems/groth16/formats/json.h"

namespace zkp::prover::chains::inline ZKP_CURVE {
namespace {

using base::Bytes;

Bytes reversed(Bytes bytes) {
  std::ranges::reverse(bytes);
  return bytes;
}

Bytes joined(Bytes first, const Bytes& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

template <class Field>
Bytes big_endian(const Field& value) {
  Bytes bytes(Field::kBytes);
  value.to_bytes(std::span<std::uint8_t, Field::kBytes>(bytes));
  return reversed(std::move(bytes));
}

// The coefficient of u is the more significant part.
Bytes big_endian(const field::Fq2& value) {
  return joined(big_endian(value.c1), big_endian(value.c0));
}

// The flags that a compressed point has in the unused bits above x.
struct Flags {
  std::uint8_t always, infinity, larger_y;
};
constexpr Flags kZcashFlags = {.always = 0x80, .infinity = 0x40, .larger_y = 0x20};
constexpr Flags kArkworksFlags = {.always = 0, .infinity = 0x40, .larger_y = 0x80};

// Returns x and the flags in big-endian order. The point at infinity is stored as (0, 0).
template <class Point>
Bytes compressed(const Point& point, const Flags& flags) {
  Bytes bytes = big_endian(point.x);
  bytes[0] |= flags.always;
  if (point.is_infinity()) bytes[0] |= flags.infinity;
  if (formats::is_negative(point.y)) bytes[0] |= flags.larger_y;
  return bytes;
}

template <class Point>
Bytes encode(const Point& point, Encoding encoding) {
  if (encoding == Encoding::solana) return joined(big_endian(point.x), big_endian(point.y));
  // For BLS12-381, arkworks follows Zcash instead of its own rule.
  constexpr bool kIsBls = curve_constants::kFamily == curves::Family::bls12;
  ZKP_ASSERT(kIsBls || encoding == Encoding::arkworks);
  return kIsBls ? compressed(point, kZcashFlags) : reversed(compressed(point, kArkworksFlags));
}

class ThisEncoder final : public Encoder {
 public:
  [[nodiscard]] const Curve& curve() const override { return this_curve(); }

  base::Result<EncodedKey> encode_key(std::string_view json, Encoding encoding) const override {
    ZKP_TRY(const auto key, groth16::read_verification_key_json(json));
    EncodedKey encoded = {.alpha = encode(key.alpha1, encoding),
                          .beta = encode(key.beta2, encoding),
                          .gamma = encode(key.gamma2, encoding),
                          .delta = encode(key.delta2, encoding),
                          .ic = {}};
    for (const auto& point : key.ic) encoded.ic.push_back(encode(point, encoding));
    return encoded;
  }

  base::Result<EncodedProof> encode_proof(std::string_view json, Encoding encoding) const override {
    ZKP_TRY(const auto proof, groth16::read_proof_json(json));
    return EncodedProof{.a = encode(encoding == Encoding::solana ? -proof.a : proof.a, encoding),
                        .b = encode(proof.b, encoding),
                        .c = encode(proof.c, encoding)};
  }

  base::Result<std::vector<Bytes>> encode_signals(std::string_view json,
                                                  Encoding encoding) const override {
    ZKP_TRY(const auto signals, formats::read_public_json(json));
    std::vector<Bytes> encoded;
    for (const field::Fr& signal : signals) {
      encoded.push_back(encoding == Encoding::arkworks ? reversed(big_endian(signal))
                                                       : big_endian(signal));
    }
    return encoded;
  }
};

}  // namespace
}  // namespace zkp::prover::chains::inline ZKP_CURVE

namespace zkp::prover {

template <>
const chains::Encoder& implementation<chains::Encoder, CurveId::ZKP_CURVE>() {
  static const chains::ThisEncoder kOnly;
  return kOnly;
}

}  // namespace zkp::prover
