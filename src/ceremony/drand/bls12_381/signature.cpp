// Verifies drand's signatures, which are points of G1. The message is hashed to the curve with the
// suite BLS12381G1_XMD:SHA-256_SSWU_RO_ of RFC 9380. All values are public.
#include <bit>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "ceremony/drand/drand.h"
#include "prover/math/field/square_root.h"
#include "prover/math/pairing/pairing.h"
#include "prover/systems/groth16/formats/foreign_points.h"

namespace zkp::ceremony::drand {

namespace math = prover::math;
namespace {

using math::Fq;

constexpr std::string_view kDomain = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";
constexpr std::string_view kPublicKey =
    "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064"
    "510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ec"
    "e45a";

// Reduces a big-endian number of any length.
Fq reduced(base::ByteView bytes) {
  Fq value = Fq::zero();
  for (const std::uint8_t byte : bytes) value = value * Fq::from_u64(256) + Fq::from_u64(byte);
  return value;
}
Fq from_hex(std::string_view digits) { return reduced(base::from_hex(digits).value()); }

// Implements hash_to_field with expand_message_xmd (sections 5.2 and 5.3.1).
std::array<Fq, 2> hash_to_field(base::ByteView message) {
  const auto hash = [](std::initializer_list<base::ByteView> parts, std::uint8_t counter) {
    base::Sha256Stream stream;
    for (const base::ByteView part : parts) stream.update(part);
    stream.update({&counter, 1});
    stream.update(base::as_bytes(kDomain));
    stream.update(std::array{static_cast<std::uint8_t>(kDomain.size())});
    return stream.finish();
  };
  constexpr std::array<std::uint8_t, 2> kLength = {0, 128};
  const base::Sha256Digest first = hash({std::array<std::uint8_t, 64>{}, message, kLength}, 0);
  base::Bytes uniform;
  base::Sha256Digest block{};
  for (std::uint8_t i = 1; i <= 4; ++i) {
    for (std::size_t k = 0; k < block.size(); ++k) block[k] ^= first[k];
    block = hash({block}, i);
    uniform.insert(uniform.end(), block.begin(), block.end());
  }
  return {reduced(std::span(uniform).first(64)), reduced(std::span(uniform).last(64))};
}

// The curve y^2 = x^3 + a x + b of section 8.8.1, which has an isogeny of the degree 11 to ours.
struct IsogenousCurve {
  struct Point {
    Fq x, y;
  };

  const Fq a = from_hex(
      "00144698a3b8e9433d693a02c96d4982b0ea985383ee66a8d8e8981aefd881ac"
      "98936f8da0e0f97f5cf428082d584c1d");
  const Fq b = from_hex(
      "12e2908d11688030018b12e8753eee3b2016c1f0f24f4070a0b9c14fcef35ef5"
      "5a23215a316ceaa5d1cc48e98e172be0");
  // This point of the order 11 generates the kernel of the isogeny.
  const Point kernel = {from_hex("0d7f2d0d03ae035321eed4c1479d13251abf0e9a96479623eb5380b575e31985"
                                 "1fb5e5a8b43b9c1a46880f54bf2b2f7c"),
                        from_hex("059e4a8d101f0c51d351b3877c5197f07d08511978f9492dacd907f783f75600"
                                 "8f967f1556f49e19032b4ecc3f415b40")};

  // REQUIRES: the points are not opposite.
  [[nodiscard]] Point sum(const Point& p, const Point& q) const {
    const Fq slope = p.x == q.x ? (Fq::from_u64(3) * p.x.squared() + a) * p.y.doubled().inverse()
                                : (q.y - p.y) * (q.x - p.x).inverse();
    const Fq x = slope.squared() - p.x - q.x;
    return {x, slope * (p.x - x) - p.y};
  }

  // The simplified SWU map (section 6.6.2). No hash will ever be one of its three exceptions.
  [[nodiscard]] Point map(const Fq& u) const {
    const Fq t = Fq::from_u64(11) * u.squared();
    Fq x = -b * a.inverse() * (Fq::one() + (t.squared() + t).inverse());
    const auto root = [&] { return math::square_root((x.squared() + a) * x + b); };
    if (!root()) x *= t;
    const Fq y = root().value();
    return {x, (y.to_standard()[0] - u.to_standard()[0]) % 2 == 0 ? y : -y};
  }

  // Vélu's formulas take the place of the RFC's tables of coefficients.
  [[nodiscard]] math::G1Affine isogeny(const Point& p) const {
    Point image = p, multiple = kernel;
    for (int i = 1; i <= 10; ++i) {
      const Point shifted = sum(p, multiple);
      image = {image.x + shifted.x - multiple.x, image.y + shifted.y - multiple.y};
      if (i < 10) multiple = sum(multiple, kernel);
    }
    const Fq scale = Fq::from_u64(11).inverse();
    return {image.x * scale.squared(), image.y * scale.squared() * scale};
  }
};

math::G1Affine hash_to_g1(base::ByteView message) {
  constexpr std::array<std::uint64_t, 1> kEffectiveCofactor = {0xd201000000010001};
  const IsogenousCurve curve;
  auto sum = math::G1::infinity();
  for (const Fq& u : hash_to_field(message)) sum = sum + curve.isogeny(curve.map(u));
  return sum.times_words(kEffectiveCofactor).to_affine();
}

template <class Point>
base::Result<Point> decompress(base::ByteView bytes) {
  namespace groth16 = prover::systems::groth16;
  return groth16::take_encoded_point<Point>(
      prover::circom::Container::without_sections(prover::circom::kZkeyFile), bytes,
      {groth16::PointEncoding::Program::gnark, /*is_compressed=*/true}, "the signature");
}

}  // namespace

bool is_signature_of(std::uint64_t round, base::ByteView signature) {
  if (signature.size() != Fq::kBytes) return false;
  const auto point = decompress<math::G1Affine>(signature);
  if (!point.ok()) return false;
  std::array<std::uint8_t, 8> number{};
  base::store_le(number.data(), std::byteswap(round));
  const math::G2Affine key = decompress<math::G2Affine>(base::from_hex(kPublicKey).value()).value();
  return math::same_ratio({hash_to_g1(base::sha256(number)), *point}, {math::g2_generator(), key});
}

}  // namespace zkp::ceremony::drand
