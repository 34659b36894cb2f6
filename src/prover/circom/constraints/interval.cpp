#include "prover/circom/constraints/interval.h"

#include <algorithm>

namespace zkp::prover::circom::inline ZKP_CURVE {

using math::Fr;

namespace {

constexpr Capped kHalf{math::divided_by(Fr::kModulus, 2)};

}  // namespace

Capped Capped::magnitude_of(const Fr& value) {
  const Capped number = of(value);
  return kHalf < number ? cap() - number : number;
}

Fr Capped::element() const { return *this < cap() ? Fr::from_standard(limbs) : Fr(); }

Capped operator+(const Capped& a, const Capped& b) {
  Capped sum;
  std::uint64_t carry = 0;  // The last one is 0, because r has less than 256 bits.
  for (std::size_t i = 0; i < 4; ++i) sum.limbs[i] = math::add_carry(a.limbs[i], b.limbs[i], carry);
  return std::min(sum, Capped::cap());
}

Capped operator-(const Capped& a, const Capped& b) {
  Capped difference;
  std::uint64_t borrow = 0;
  for (std::size_t i = 0; i < 4; ++i)
    difference.limbs[i] = math::subtract_borrow(a.limbs[i], b.limbs[i], borrow);
  return difference;
}

Capped operator*(const Capped& a, const Capped& b) {
  if (a.bit_count() + b.bit_count() > 256) return Capped::cap();
  Capped product;
  for (std::size_t i = 0; i < 4; ++i) {
    if (b.limbs[i] == 0) continue;
    std::uint64_t carry = 0;
    for (std::size_t j = 0; i + j < 4; ++j)
      product.limbs[i + j] =
          math::multiply_add(product.limbs[i + j], a.limbs[j], b.limbs[i], carry);
  }
  return std::min(product, Capped::cap());
}

bool is_negative(const Fr& value) { return kHalf < Capped::of(value); }

bool FieldInterval::is_natural() const { return !(kHalf < Capped::of(low) + spread); }

FieldInterval operator*(const Fr& factor, const FieldInterval& a) {
  if (factor.is_one()) return a;
  if (a.is_point()) return FieldInterval::point(factor * a.low);
  const Capped number = Capped::of(factor);
  if (!(kHalf < number)) return {factor * a.low, number * a.spread};
  const Capped spread = (Capped::cap() - number) * a.spread;
  return {factor * a.low - spread.element(), spread};
}

// The product is a.low b.low + a.low t + b.low s + s t, for offsets s and t. As long as that does
// not go around the field, it is bilinear in integers, and has its extremes at the corners.
FieldInterval operator*(const FieldInterval& a, const FieldInterval& b) {
  const FieldInterval rough =
      FieldInterval::point(a.low * b.low) + a.low * FieldInterval{{}, b.spread} +
      b.low * FieldInterval{{}, a.spread} + FieldInterval{{}, a.spread * b.spread};
  if (!rough.is_known()) return {};
  const auto offset = [&](const Fr& corner) { return Capped::of(corner - rough.low); };
  const auto [min, max] = std::minmax({offset(a.low * b.low), offset(a.low * b.high()),
                                       offset(a.high() * b.low), offset(a.high() * b.high())});
  return {rough.low + min.element(), max - min};
}

FieldInterval square_of(const FieldInterval& a) {
  if (!a.is_known() || !a.contains({})) return a * a;
  const Capped largest = std::max(Capped::of(-a.low), Capped::of(a.high()));
  return {{}, largest * largest};
}

FieldInterval hull(const FieldInterval& a, const FieldInterval& b) {
  const Capped from_a = std::max(a.spread, Capped::of(b.low - a.low) + b.spread);
  const Capped from_b = std::max(b.spread, Capped::of(a.low - b.low) + a.spread);
  return from_b < from_a ? FieldInterval{b.low, from_b} : FieldInterval{a.low, from_a};
}

// Each piece that the two have in common begins at the low end of one of them.
FieldInterval intersection(const FieldInterval& a, const FieldInterval& b) {
  if (!a.is_known() || !b.is_known()) return a.is_known() ? a : b;
  const bool a_begins = b.contains(a.low), b_begins = a.contains(b.low);
  if (a_begins && b_begins) return b.spread < a.spread ? b : a;
  if (a_begins) return {a.low, std::min(a.spread, b.spread - Capped::of(a.low - b.low))};
  if (b_begins) return {b.low, std::min(b.spread, a.spread - Capped::of(b.low - a.low))};
  return a;
}

}  // namespace zkp::prover::circom::inline ZKP_CURVE
