#pragma once

#include <compare>

#include "prover/math/field/field.h"

// Interval arithmetic in Fr. Its time depends on the values, so it is only for public ones.
namespace zkp::prover::circom::inline ZKP_CURVE {

// A natural number up to r. Sums and products stop at r, which so stands for all larger numbers.
struct Capped {
  math::Uint256 limbs{};

  static constexpr Capped cap() { return {math::Fr::kModulus}; }
  static Capped of(const math::Fr& value) { return {value.to_standard()}; }
  // Returns the distance from 0, which is 1 for r - 1.
  static Capped magnitude_of(const math::Fr& value);
  [[nodiscard]] math::Fr element() const;
  [[nodiscard]] std::size_t bit_count() const { return math::bit_length(limbs); }

  friend Capped operator+(const Capped& a, const Capped& b);
  friend Capped operator-(const Capped& a, const Capped& b);  // REQUIRES: a >= b.
  friend Capped operator*(const Capped& a, const Capped& b);
  friend bool operator==(const Capped&, const Capped&) = default;
  friend std::strong_ordering operator<=>(const Capped& a, const Capped& b) {
    std::size_t i = 3;
    while (i > 0 && a.limbs[i] == b.limbs[i]) --i;
    return a.limbs[i] <=> b.limbs[i];
  }
};

// Returns whether the value is nearer to r than to 0.
bool is_negative(const math::Fr& value);

// The elements low, low + 1, ..., low + spread. They may wrap around r, as the small negative numbers
// do. The default is the whole field. Each operation returns an interval that has all its results.
struct FieldInterval {
  math::Fr low;
  Capped spread = Capped::cap();

  static FieldInterval point(const math::Fr& value) { return {value, {}}; }
  static FieldInterval bit() { return {{}, {{1}}}; }

  [[nodiscard]] bool is_known() const { return spread < Capped::cap(); }
  [[nodiscard]] bool is_point() const { return spread == Capped{}; }
  [[nodiscard]] math::Fr high() const { return low + spread.element(); }
  [[nodiscard]] bool contains(const math::Fr& value) const {
    return !(spread < Capped::of(value - low));
  }
  [[nodiscard]] bool is_bit() const {
    return (low.is_zero() && spread < Capped{{2}}) || (low.is_one() && is_point());
  }
  // Returns whether no element is negative.
  [[nodiscard]] bool is_natural() const;

  friend FieldInterval operator+(const FieldInterval& a, const FieldInterval& b) {
    return {a.low + b.low, a.spread + b.spread};
  }
  friend FieldInterval operator*(const math::Fr& factor, const FieldInterval& a);
  friend FieldInterval operator*(const FieldInterval& a, const FieldInterval& b);
};

FieldInterval square_of(const FieldInterval& a);
FieldInterval hull(const FieldInterval& a, const FieldInterval& b);
// If the two have no element in common, the result is `a`.
FieldInterval intersection(const FieldInterval& a, const FieldInterval& b);

}  // namespace zkp::prover::circom::inline ZKP_CURVE
