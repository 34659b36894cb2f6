#pragma once

#include "prover/backend/vectors_avx2fma.h"

// Products of two limbs for products_fma.h, with AVX2 and FMA.
//
// Toward zero, the double 2^104 + a * b is 2^104 + high * 2^52, where high is the upper half of the
// product of two 52-bit integers. A second FMA subtracts it from a * b, which leaves the lower half.
// test/bounds/halves.gappa proves this for all limbs.
namespace zkp::prover::backend {
namespace {

// While it exists, floating-point operations of this thread round toward zero. It must exist during
// all multiplications. Both changes take 10 ns.
// The assembly statements also keep the compiler from moving operations that read or write memory
// out of this time. So a function must load its inputs and store its results meanwhile.
class ArithmeticMode {
 public:
  ZKP_LANES ArithmeticMode() : previous_(_mm_getcsr()) {
    const unsigned toward_zero = _MM_MASK_MASK | _MM_ROUND_TOWARD_ZERO;  // without exceptions
    __asm__ volatile("ldmxcsr %0" : : "m"(toward_zero) : "memory");
  }
  ZKP_LANES ~ArithmeticMode() { __asm__ volatile("ldmxcsr %0" : : "m"(previous_) : "memory"); }
  ArithmeticMode(const ArithmeticMode&) = delete;
  ArithmeticMode& operator=(const ArithmeticMode&) = delete;

 private:
  unsigned previous_;
};

// A limb of a factor: an integer from 0 to 2^52 - 1.
struct FactorLimb {
  __m256d lanes;
};

constexpr double kHighUnit = 0x1p104;
constexpr double kLowUnit = 0x1p52;

// The lower 52 bits of `a`: as the fraction of a double in [2^52, 2^53), which is 2^52 too large.
ZKP_LANES FactorLimb factor_limb(Vector a) {
  const Vector unit{_mm256_castpd_si256(_mm256_set1_pd(kLowUnit))};
  const Vector sum = (a & broadcast(kLimbMask)) | unit;
  return {_mm256_sub_pd(_mm256_castsi256_pd(sum.lanes), _mm256_set1_pd(kLowUnit))};
}
ZKP_LANES FactorLimb broadcast_factor(std::uint64_t limb) {
  return {_mm256_set1_pd(static_cast<double>(limb))};
}
// As tables store it, and back.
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

// Both halves of a * b, as doubles: 2^104 + high * 2^52, and 2^52 + low.
// All operations are exact, except that the first one rounds as described above: a * b < 2^104,
// so the sum has the exponent 104 and its last bit the weight 2^52. The difference is a multiple of
// 2^52, and at most 2^104. The last result is an integer below 2^53.
struct Halves {
  __m256d high, low;
};
ZKP_LANES Halves halves(FactorLimb a, FactorLimb b) {
  const __m256d high = _mm256_fmadd_pd(a.lanes, b.lanes, _mm256_set1_pd(kHighUnit));
  const __m256d rest = _mm256_sub_pd(_mm256_set1_pd(kHighUnit + kLowUnit), high);
  return {high, _mm256_fmadd_pd(a.lanes, b.lanes, rest)};
}

// A lower half is at most so many times 2^51.
constexpr unsigned kMaxLow = 2;
// What a column gets in addition to a lower and to an upper half.
constexpr std::uint64_t kLowBias = std::uint64_t{1023 + 52} << 52;
constexpr std::uint64_t kHighBias = std::uint64_t{1023 + 104} << 52;

// Adds a * b. The columns get all bits of both doubles, including the exponents.
// The empty assembly statement keeps the compiler from reordering sums, which would need more
// registers than there are.
ZKP_LANES void add_product(Vector& low, Vector& high, FactorLimb a, FactorLimb b) {
  const Halves product = halves(a, b);
  high = high + Vector{_mm256_castpd_si256(product.high)};
  low = low + Vector{_mm256_castpd_si256(product.low)};
  __asm__("" : "+x"(low.lanes), "+x"(high.lanes));
}

// The same for one half of the product.
ZKP_LANES void add_low_half(Vector& low, FactorLimb a, FactorLimb b) {
  low = low + Vector{_mm256_castpd_si256(halves(a, b).low)};
  __asm__("" : "+x"(low.lanes));
}
ZKP_LANES void add_high_half(Vector& high, FactorLimb a, FactorLimb b) {
  high = high + Vector{_mm256_castpd_si256(halves(a, b).high)};
  __asm__("" : "+x"(high.lanes));
}

// The lower and the upper 52 bits of a * b.
ZKP_LANES FactorLimb low_half(FactorLimb a, FactorLimb b) {
  return {_mm256_sub_pd(halves(a, b).low, _mm256_set1_pd(kLowUnit))};
}
ZKP_LANES FactorLimb high_half(FactorLimb a, FactorLimb b) {
  return factor_limb({_mm256_castpd_si256(halves(a, b).high)});
}

}  // namespace
}  // namespace zkp::prover::backend
