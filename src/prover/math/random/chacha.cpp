#include "prover/math/random/chacha.h"

#include <bit>

#include "base/assert.h"
#include "base/secret.h"
#include "prover/math/field/secrets.h"
#include "prover/math/points/point_sign.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

using Block = std::array<std::uint32_t, 16>;

void quarter_round(Block& block, std::size_t a, std::size_t b, std::size_t c, std::size_t d) {
  block[a] += block[b];
  block[d] = std::rotl(block[d] ^ block[a], 16);
  block[c] += block[d];
  block[b] = std::rotl(block[b] ^ block[c], 12);
  block[a] += block[b];
  block[d] = std::rotl(block[d] ^ block[a], 8);
  block[c] += block[d];
  block[b] = std::rotl(block[b] ^ block[c], 7);
}

// Draws integers of the modulus' length until one is below the modulus. ffjavascript uses that
// integer as the element's Montgomery form.
template <class Field>
Field draw_element(ChaCha& generator) {
  typename Field::Integer limbs;
  do {
    for (std::uint64_t& limb : limbs) limb = generator.next_u64();
    limbs.back() &= ~std::uint64_t{0} >> (64 * Field::kWords - Field::kBits);
  } while (!is_accepted<Field>(limbs));
  return Field{limbs};
}

void draw(ChaCha& generator, Fq& value) { value = draw_element<Fq>(generator); }
void draw(ChaCha& generator, Fq2& value) {
  value.c0 = draw_element<Fq>(generator);
  value.c1 = draw_element<Fq>(generator);
}

// Draws an x coordinate and a sign until x belongs to a point of the curve.
template <class Params>
AffinePoint<Params> draw_curve_point(ChaCha& generator) {
  while (true) {
    typename Params::Coordinate x;
    draw(generator, x);
    const bool negative = (generator.next_u32() & 1) != 0;
    // The point is drawn to be published, and no output of ChaCha tells anything about another.
    if (const auto point = point_with_x<Params>(declassified(x), declassified(negative)))
      return *point;
  }
}

}  // namespace

ChaCha::ChaCha(std::span<const std::uint8_t> seed)
    : state_{0x61707865, 0x3320646e, 0x79622d32, 0x6b206574} {  // "expand 32-byte k"
  ZKP_ASSERT(seed.size() >= kSeedBytes);
  for (std::size_t i = 0; i < 8; ++i) {
    for (std::size_t byte = 0; byte < 4; ++byte) {
      state_[4 + i] = state_[4 + i] << 8 | seed[4 * i + byte];
    }
  }
}

ChaCha::~ChaCha() {
  base::wipe(&state_, sizeof(state_));
  base::wipe(&block_, sizeof(block_));
}

std::uint32_t ChaCha::next_u32() {
  if (used_ == block_.size()) refill();
  return block_[used_++];
}

std::uint64_t ChaCha::next_u64() {
  const std::uint64_t upper = next_u32();
  return upper << 32 | next_u32();
}

void ChaCha::refill() {
  block_ = state_;
  for (int i = 0; i < 10; ++i) {
    for (std::size_t column = 0; column < 4; ++column) {
      quarter_round(block_, column, 4 + column, 8 + column, 12 + column);
    }
    for (std::size_t column = 0; column < 4; ++column) {
      quarter_round(block_, column, 4 + (column + 1) % 4, 8 + (column + 2) % 4,
                    12 + (column + 3) % 4);
    }
  }
  for (std::size_t i = 0; i < block_.size(); ++i) block_[i] += state_[i];
  for (std::size_t i = 12; i < 16 && ++state_[i] == 0; ++i) {
  }
  used_ = 0;
}

Fr ChaCha::draw_scalar() { return draw_element<Fr>(*this); }

G1Affine ChaCha::draw_g1() {
  const auto point = draw_curve_point<G1Params>(*this);
  return G1::from_affine(point).times_words(curve_constants::kG1Cofactor).to_affine();
}

G2Affine ChaCha::draw_g2() {
  const auto point = draw_curve_point<G2Params>(*this);
  return G2::from_affine(point).times_words(curve_constants::kG2Cofactor).to_affine();
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
