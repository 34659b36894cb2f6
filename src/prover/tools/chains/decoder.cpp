#include "prover/tools/chains/decoder.h"

#include <utility>

#include "prover/engine/all_curves.h"
#include "prover/engine/this_curve.h"
#include "prover/systems/groth16/formats/foreign_points.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/tools/chains/point_bytes.h"

namespace zkp::prover::tools::chains::inline ZKP_CURVE {
namespace {

// Takes values from the front of some bytes. After a failure, they have no meaning.
class ExportedBytes {
 public:
  ExportedBytes(base::ByteView bytes, Encoding encoding) : rest_(bytes), encoding_(encoding) {}

  [[nodiscard]] bool has_more() const { return is_right_ && !rest_.empty(); }
  [[nodiscard]] bool was_right() const { return is_right_ && rest_.empty(); }

  // Finds the two points with the same x, and takes the one that has these bytes.
  template <class Point>
  Point take_point() {
    using systems::groth16::PointEncoding;
    constexpr bool kIsBls = math::curve_constants::kFamily == math::curves::Family::bls12;
    constexpr PointEncoding kPlain{PointEncoding::Program::gnark, /*is_compressed=*/true};
    const std::size_t x_bytes = kPlain.bytes_of<Point>();
    const base::Bytes given = take(encoding_.is_compressed ? x_bytes : 2 * x_bytes);
    if (given == encode(Point::infinity(), encoding_)) return Point::infinity();
    base::Bytes x(given.begin(), given.begin() + static_cast<std::ptrdiff_t>(x_bytes));
    if (encoding_.is_little_endian) {
      std::ranges::reverse(x);
    } else if (encoding_.has_real_part_first && !encoding_.is_compressed) {
      std::ranges::rotate(x, x.begin() + math::Fq::kBytes);
    }
    x[0] = static_cast<std::uint8_t>((x[0] & (kIsBls ? 0x1f : 0x3f)) | 0x80);
    base::ByteView view = x;
    const auto point = systems::groth16::take_encoded_point<Point>(
        circom::Container::without_sections({"", 0, base::Subject::none}), view, kPlain, "");
    if (point.ok() && given == encode(*point, encoding_)) return *point;
    if (point.ok() && given == encode(-*point, encoding_)) return -*point;
    is_right_ = false;
    return Point::infinity();
  }

  math::Fr take_signal() {
    base::Bytes bytes = take(math::Fr::kBytes);
    if (!encoding_.has_little_endian_signals) std::ranges::reverse(bytes);
    const auto number = base::load_le<math::Uint256>(bytes.data());
    is_right_ = is_right_ && math::less_than(number, math::Fr::kModulus);
    return is_right_ ? math::Fr::from_standard(number) : math::Fr::zero();
  }

  // Takes the length of a list that fills the rest, if the encoding has such lengths.
  void take_count(std::size_t item_bytes) {
    if (encoding_.count_bytes == 0) return;
    base::Bytes bytes = take(encoding_.count_bytes);
    if (!encoding_.has_little_endian_signals && !encoding_.has_little_endian_counts)
      std::ranges::reverse(bytes);
    bytes.resize(sizeof(std::uint64_t));
    is_right_ =
        is_right_ && base::load_le<std::uint64_t>(bytes.data()) == rest_.size() / item_bytes;
  }

 private:
  base::Bytes take(std::size_t size) {
    is_right_ = is_right_ && size <= rest_.size();
    if (!is_right_) return base::Bytes(size);
    const base::ByteView taken = std::exchange(rest_, rest_.subspan(size)).first(size);
    return {taken.begin(), taken.end()};
  }

  base::ByteView rest_;
  const Encoding encoding_;
  bool is_right_ = true;
};

std::optional<std::string> decode_key(ExportedBytes in, Encoding encoding) {
  systems::groth16::VerifyingKey key;
  key.alpha1 = in.take_point<math::G1Affine>();
  for (math::G2Affine* point : {&key.beta2, &key.gamma2, &key.delta2})
    *point = in.take_point<math::G2Affine>();
  in.take_count(encode(key.alpha1, encoding).size());
  while (in.has_more()) key.ic.push_back(in.take_point<math::G1Affine>());
  if (!in.was_right() || key.ic.empty()) return std::nullopt;
  return systems::groth16::write_verification_key_json(key);
}

std::optional<std::string> decode_proof(ExportedBytes in, Encoding encoding) {
  systems::groth16::Proof proof;
  proof.a = in.take_point<math::G1Affine>();
  proof.b = in.take_point<math::G2Affine>();
  proof.c = in.take_point<math::G1Affine>();
  if (!in.was_right()) return std::nullopt;
  if (encoding.negates_a) proof.a = -proof.a;
  return systems::groth16::write_proof_json(proof);
}

std::optional<std::string> decode_signals(ExportedBytes in, Encoding encoding) {
  if (encoding.counts_signals) in.take_count(math::Fr::kBytes);
  std::vector<math::Fr> signals;
  while (in.has_more()) signals.push_back(in.take_signal());
  if (!in.was_right()) return std::nullopt;
  return circom::write_public_json(signals);
}

class ThisDecoder final : public Decoder {
 public:
  [[nodiscard]] const engine::Curve& curve() const override { return engine::this_curve(); }

  [[nodiscard]] std::optional<std::string> decode(base::Subject part, base::ByteView bytes,
                                                  Encoding encoding) const override {
    const auto decode_part = part == base::Subject::verification_key ? decode_key
                             : part == base::Subject::proof          ? decode_proof
                                                                     : decode_signals;
    return decode_part({bytes, encoding}, encoding);
  }
};

}  // namespace
}  // namespace zkp::prover::tools::chains::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const tools::chains::Decoder& implementation<tools::chains::Decoder, CurveId::ZKP_CURVE>() {
  static const tools::chains::ThisDecoder kOnly;
  return kOnly;
}

}  // namespace zkp::prover::engine
