#pragma once

#include "prover/backend/vectors_avx2fma.h"

// This header multiplies two 52-bit limbs for products_fma.h, using AVX2 and FMA.
//
// When rounded toward zero, the double 2^104 + a * b equals 2^104 + high * 2^52, where high is the
// upper half of the product. A second FMA subtracts that part from a * b, which leaves the lower
// half. test/bounds/halves.gappa proves this for all limbs.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

// Sets the rounding mode of this thread for the lifetime of the object. The multiplications here
// round toward zero. Setting and restoring the mode take 10 ns together. The assembly statements
// only keep the compiler from moving memory accesses out of that lifetime, so a function must load
// its inputs and store its results while the object exists.
class ArithmeticMode {
 public:
  ZKP_LANES explicit ArithmeticMode(unsigned rounding = _MM_ROUND_TOWARD_ZERO)
      : previous_(_mm_getcsr()) {
    const unsigned without_exceptions = _MM_MASK_MASK | rounding;
    __asm__ volatile("ldmxcsr %0" : : "m"(without_exceptions) : "memory");
  }
  ZKP_LANES ~ArithmeticMode() { __asm__ volatile("ldmxcsr %0" : : "m"(previous_) : "memory"); }
  ArithmeticMode(const ArithmeticMode&) = delete;
  ArithmeticMode& operator=(const ArithmeticMode&) = delete;

 private:
  unsigned previous_;
};

// One limb of a factor: an integer from 0 to 2^52 - 1, as a double.
struct FactorLimb {
  __m256d lanes;
};

constexpr double kHighUnit = 0x1p104;
constexpr double kLowUnit = 0x1p52;

// Converts the lower 52 bits of `a`: makes them the fraction of a double, and subtracts 2^52.
ZKP_LANES FactorLimb factor_limb(Vector a) {
  const Vector unit{_mm256_castpd_si256(_mm256_set1_pd(kLowUnit))};
  const Vector sum = (a & broadcast(kLimbMask)) | unit;
  return {_mm256_sub_pd(_mm256_castsi256_pd(sum.lanes), _mm256_set1_pd(kLowUnit))};
}
ZKP_LANES FactorLimb broadcast_factor(std::uint64_t limb) {
  return {_mm256_set1_pd(static_cast<double>(limb))};
}
// These functions convert a limb to and from the bits that tables store.
ZKP_LANES Vector stored(FactorLimb a) { return {_mm256_castpd_si256(a.lanes)}; }
ZKP_LANES FactorLimb restored(Vector a) { return {_mm256_castsi256_pd(a.lanes)}; }
ZKP_LANES FactorLimb selected(Mask mask, FactorLimb where_set, FactorLimb elsewhere) {
  return {_mm256_blendv_pd(elsewhere.lanes, where_set.lanes, _mm256_castsi256_pd(mask.lanes))};
}
// Lane i gets the value of lane (i + Places) % 4.
template <int Places>
ZKP_LANES FactorLimb rotated(FactorLimb a) {
  constexpr int kOrder = 0b11'10'01'00;
  return {
      _mm256_permute4x64_pd(a.lanes, (kOrder >> 2 * Places | kOrder << (8 - 2 * Places)) & 255)};
}

// The halves of a * b are held as the doubles 2^104 + high * 2^52 and 2^52 + low. All operations
// are exact, except that the first one rounds as described above: a * b < 2^104, so the sum has the
// exponent 104 and its last bit the weight 2^52. The difference is a multiple of 2^52, and at most
// 2^104. The last result is an integer below 2^53.
struct Halves {
  __m256d high, low;
};
ZKP_LANES Halves halves(FactorLimb a, FactorLimb b) {
  const __m256d high = _mm256_fmadd_pd(a.lanes, b.lanes, _mm256_set1_pd(kHighUnit));
  const __m256d rest = _mm256_sub_pd(_mm256_set1_pd(kHighUnit + kLowUnit), high);
  return {high, _mm256_fmadd_pd(a.lanes, b.lanes, rest)};
}

// A lower half is at most this many times 2^51.
constexpr unsigned kMaxLow = 2;
// A column is a sum of halves of equal weight. Each half also adds its exponent bits, these biases.
constexpr std::uint64_t kLowBias = std::uint64_t{1023 + 52} << 52;
constexpr std::uint64_t kHighBias = std::uint64_t{1023 + 104} << 52;

// Adds a * b to two columns, which receive all bits of both doubles, including the exponents. The
// empty assembly statement keeps the compiler from reordering the sums, which would need more
// registers than there are.
ZKP_LANES void add_product(Vector& low, Vector& high, FactorLimb a, FactorLimb b) {
  const Halves product = halves(a, b);
  high = high + Vector{_mm256_castpd_si256(product.high)};
  low = low + Vector{_mm256_castpd_si256(product.low)};
  __asm__("" : "+x"(low.lanes), "+x"(high.lanes));
}

// These functions add only one half of the product.
ZKP_LANES void add_low_half(Vector& low, FactorLimb a, FactorLimb b) {
  low = low + Vector{_mm256_castpd_si256(halves(a, b).low)};
  __asm__("" : "+x"(low.lanes));
}
ZKP_LANES void add_high_half(Vector& high, FactorLimb a, FactorLimb b) {
  high = high + Vector{_mm256_castpd_si256(halves(a, b).high)};
  __asm__("" : "+x"(high.lanes));
}

// These functions return the lower and the upper 52 bits of a * b.
ZKP_LANES FactorLimb low_half(FactorLimb a, FactorLimb b) {
  return {_mm256_sub_pd(halves(a, b).low, _mm256_set1_pd(kLowUnit))};
}
ZKP_LANES FactorLimb high_half(FactorLimb a, FactorLimb b) {
  return factor_limb({_mm256_castpd_si256(halves(a, b).high)});
}

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
