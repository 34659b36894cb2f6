#include "prover/tools/trusted_setup/groth16/wasm_point.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using math::Fq;
using Number = Fq::Integer;
constexpr std::size_t kWords = Fq::kWords;

// Returns (value + carry * R) mod R, minus q if it is at least q.
Number less_modulus(const Number& value, std::uint64_t carry) {
  if (carry == 0 && math::less_than(value, Fq::kModulus)) return value;
  Number reduced{};
  std::uint64_t borrow = 0;
  for (std::size_t i = 0; i < kWords; ++i) {
    reduced[i] = math::subtract_borrow(value[i], Fq::kModulus[i], borrow);
  }
  return reduced;
}

// A coordinate that may be larger than the modulus q. R is the number of its possible values.
struct Raw {
  Number value;

  friend Raw operator+(const Raw& a, const Raw& b) {
    Number sum{};
    std::uint64_t carry = 0;
    for (std::size_t i = 0; i < kWords; ++i)
      sum[i] = math::add_carry(a.value[i], b.value[i], carry);
    return {less_modulus(sum, carry)};
  }
  // Returns a - b, plus q if the difference is negative, modulo R.
  friend Raw operator-(const Raw& a, const Raw& b) {
    Number difference{};
    std::uint64_t borrow = 0, carry = 0;
    for (std::size_t i = 0; i < kWords; ++i) {
      difference[i] = math::subtract_borrow(a.value[i], b.value[i], borrow);
    }
    for (std::size_t i = 0; borrow != 0 && i < kWords; ++i) {
      difference[i] = math::add_carry(difference[i], Fq::kModulus[i], carry);
    }
    return {difference};
  }
  // Multiplies in Montgomery form (CIOS). Fq's own version has no second carry word, because its
  // inputs are reduced.
  friend Raw operator*(const Raw& a, const Raw& b) {
    math::Limbs<kWords + 2> t{};
    for (std::size_t i = 0; i < kWords; ++i) {
      std::uint64_t carry = 0, upper = 0;
      for (std::size_t j = 0; j < kWords; ++j) {
        t[j] = math::multiply_add(t[j], a.value[j], b.value[i], carry);
      }
      t[kWords] = math::add_carry(t[kWords], carry, upper);
      t[kWords + 1] = upper;
      const std::uint64_t m = t[0] * Fq::kInverse;
      carry = 0;
      upper = 0;
      math::multiply_add(t[0], m, Fq::kModulus[0], carry);
      for (std::size_t j = 1; j < kWords; ++j) {
        t[j - 1] = math::multiply_add(t[j], m, Fq::kModulus[j], carry);
      }
      t[kWords - 1] = math::add_carry(t[kWords], carry, upper);
      t[kWords] = t[kWords + 1] + upper;
    }
    return {less_modulus(math::resized<kWords>(t), t[kWords])};
  }

  // Returns the residue of this number modulo q.
  [[nodiscard]] Fq element() const { return Fq{Fq::montgomery_multiply(Fq::kR, value)}; }
};

}  // namespace

// The mixed addition mmadd-2007-bl, in the order of operations of wasmcurves' addAffine.
math::G1 subtract_as_wasm(const RawPoint& from, const math::G1Affine& point) {
  const Raw x1{from.x}, y1{from.y};
  const Raw x2{point.x.limb}, y2{(-point.y).limb};
  const Raw h = x2 - x1;
  const Raw y_difference = y2 - y1;
  const Raw hh = h * h;
  const Raw twice_hh = hh + hh;
  const Raw i = twice_hh + twice_hh;
  const Raw j = h * i;
  const Raw r = y_difference + y_difference;
  const Raw v = x1 * i;
  const Raw x3 = r * r - j - (v + v);
  const Raw y1_j = y1 * j;
  const Raw y3 = (v - x3) * r - (y1_j + y1_j);
  return {x3.element(), y3.element(), (h + h).element()};
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
