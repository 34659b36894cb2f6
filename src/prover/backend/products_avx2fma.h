#pragma once

#include "prover/backend/vectors_avx2fma.h"

// The multiplications of lanes.h with AVX2 and FMA.
//
// AVX2 has no multiplication of 52-bit integers, but FMA multiplies doubles, whose significands
// have 53 bits (Emmart, Zheng, Weems 2018). Toward zero, the double 2^104 + a * b is
// 2^104 + high * 2^52, where high is the upper half of the product of two 52-bit integers. A second
// FMA subtracts it from a * b, which leaves the lower half.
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

// An NTT reduces a product when this many columns are complete. The others follow while the CPU
// waits for the quotient.
constexpr std::size_t kEarlyColumns = 2;

// A product before reduction: column i has the weight 2^(52 i). Carries are not yet propagated.
// Invariant: all columns but the last are in [0, 2^59).
struct Columns {
  Vector column[2 * kLimbs];
};

// Adds a * b. The columns get all bits of both doubles, including the exponents, which Exponents
// cancels. They are multiples of 2^52, so the lower 52 bits of a column are always valid.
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

// What to add to each column so that the exponents of these products cancel.
struct Exponents {
  std::uint64_t column[2 * kLimbs];

  constexpr void remove_low(std::size_t at, std::uint64_t products = 1) {
    column[at] -= products * (std::uint64_t{1023 + 52} << 52);
  }
  constexpr void remove_high(std::size_t at, std::uint64_t products = 1) {
    column[at] -= products * (std::uint64_t{1023 + 104} << 52);
  }
  constexpr void remove(std::size_t low_column, std::uint64_t products = 1) {
    remove_low(low_column, products);
    remove_high(low_column + 1, products);
  }
};

// The lower and the upper 52 bits of a * b.
ZKP_LANES FactorLimb low_half(FactorLimb a, FactorLimb b) {
  return {_mm256_sub_pd(halves(a, b).low, _mm256_set1_pd(kLowUnit))};
}
ZKP_LANES FactorLimb high_half(FactorLimb a, FactorLimb b) {
  return factor_limb({_mm256_castpd_si256(halves(a, b).high)});
}

// What the columns of a * b have before the products are added.
constexpr Exponents kOfProduct = [] {
  Exponents exponents{};
  for (std::size_t i = 0; i < kLimbs; ++i) {
    for (std::size_t j = 0; j < kLimbs; ++j) exponents.remove(i + j);
  }
  return exponents;
}();
// Adds all a[i] * b[j] with First <= i + j < End, in the order of i + j.
template <std::size_t First, std::size_t End>
ZKP_LANES void add_products(Columns& t, const FactorLimb (&a)[kLimbs],
                            const FactorLimb (&b)[kLimbs]) {
  constexpr std::size_t kFirst = First < kLimbs ? 0 : First + 1 - kLimbs;
  ZKP_UNROLL
  for (std::size_t i = kFirst; i <= First - kFirst; ++i) {
    add_product(t.column[First], t.column[First + 1], a[i], b[First - i]);
  }
  if constexpr (First + 1 < End) add_products<First + 1, End>(t, a, b);
}

// a * b, and a^2. The largest column has four lower and five upper halves, less than 2^56.
ZKP_LANES Columns column_product(const FactorLimb (&a)[kLimbs], const FactorLimb (&b)[kLimbs]) {
  Columns t;
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) t.column[i] = broadcast(kOfProduct.column[i]);
  add_products<0, 2 * kLimbs - 1>(t, a, b);
  return t;
}
ZKP_LANES Columns column_square(const FactorLimb (&a)[kLimbs]) {
  static constexpr Exponents kMixed = [] {
    Exponents exponents{};
    for (std::size_t i = 0; i < kLimbs; ++i) {
      for (std::size_t j = i + 1; j < kLimbs; ++j) exponents.remove(i + j);
    }
    return exponents;
  }();
  static constexpr Exponents kSquares = [] {
    Exponents exponents{};
    for (std::size_t i = 0; i < kLimbs; ++i) exponents.remove(2 * i);
    return exponents;
  }();
  Columns t;
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) t.column[i] = broadcast(kMixed.column[i]);
  ZKP_UNROLL
  for (std::size_t sum = 1; sum + 2 < 2 * kLimbs; ++sum) {
    ZKP_UNROLL
    for (std::size_t i = sum < kLimbs ? 0 : sum + 1 - kLimbs; 2 * i < sum; ++i) {
      add_product(t.column[sum], t.column[sum + 1], a[i], a[sum - i]);
    }
  }
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) {
    t.column[i] = t.column[i] + t.column[i] + broadcast(kSquares.column[i]);
  }
  for (std::size_t i = 0; i < kLimbs; ++i) {
    add_product(t.column[2 * i], t.column[2 * i + 1], a[i], a[i]);
  }
  return t;
}

// The steps of a reduction, in this order. The upper five columns become t / 2^260 mod p, less than
// t / 2^260 + 2.584 p.
// Four lower limbs are folded at once: each is multiplied by 2^(52 (i - 4)) mod p. These four
// constants add up to less than 1.584 p. One Montgomery step follows.
// The largest column gets ten lower and upper halves, so results are below 2^59 too.
template <class Modulus>
struct Reduction {
  static constexpr std::size_t kFolded = kLimbs - 1;
  static constexpr Constant kFold3 = Modulus::kFold;
  static constexpr Constant kFold2 = Modulus::divided_by_limb(kFold3);
  static constexpr Constant kFold1 = Modulus::divided_by_limb(kFold2);
  static constexpr Constant kFold0 = Modulus::divided_by_limb(kFold1);
  static constexpr Constant kFold[kFolded] = {kFold0, kFold1, kFold2, kFold3};
  static constexpr Constant kSum =
      limbwise_sum(limbwise_sum(kFold0, kFold1), limbwise_sum(kFold2, kFold3));
  static_assert(less(times(kSum, 24), times(Modulus::kValue, 38)));  // 38 / 24 < 1.584

  // What to add to the columns before fold().
  static constexpr Exponents kExponents = [] {
    Exponents exponents{};
    for (std::size_t j = 0; j < kLimbs; ++j) exponents.remove(kFolded + j, kFolded + 1);
    return exponents;
  }();

  Columns& t;
  FactorLimb limb[kFolded];
  FactorLimb quotient;

  // Needs the complete columns 0 to 3.
  ZKP_LANES void take_limbs() {
    for (std::size_t i = 0; i < kFolded; ++i) {
      limb[i] = factor_limb(t.column[i]);
      t.column[i + 1] = t.column[i + 1] + carry_of(t.column[i]);
    }
  }
  // For each j below kLimbs.
  ZKP_LANES void fold(std::size_t j) {
    ZKP_UNROLL
    for (std::size_t i = 0; i < kFolded; ++i) {
      add_product(t.column[kFolded + j], t.column[kLimbs + j], limb[i],
                  broadcast_factor(kFold[i].limb[j]));
    }
  }
  // Needs the complete column 4, and fold(0).
  ZKP_LANES void take_quotient() {
    quotient = low_half(factor_limb(t.column[kFolded]), broadcast_factor(Modulus::kInverse));
  }
  ZKP_LANES void add_multiple() {
    ZKP_UNROLL
    for (std::size_t j = 0; j < kLimbs; ++j) {
      add_product(t.column[kFolded + j], t.column[kLimbs + j], quotient,
                  broadcast_factor(Modulus::kValue.limb[j]));
    }
    t.column[kLimbs] = t.column[kLimbs] + carry_of(t.column[kFolded]);
  }
};
template <class Modulus>
ZKP_LANES void reduce(Columns& t) {
  Reduction<Modulus> reduction{.t = t};
  reduction.take_limbs();
  for (std::size_t i = kLimbs - 1; i < 2 * kLimbs; ++i) {
    t.column[i] = t.column[i] + broadcast(Reduction<Modulus>::kExponents.column[i]);
  }
  reduction.fold(0);
  reduction.take_quotient();
  ZKP_UNROLL
  for (std::size_t j = 1; j < kLimbs; ++j) reduction.fold(j);
  reduction.add_multiple();
}

// column_product() and reduce(), in the order that takes the least time: each step finds its inputs
// ready. This was measured on Zen 3.
template <class Modulus>
ZKP_LANES Columns reduced_product(const FactorLimb (&a)[kLimbs], const FactorLimb (&b)[kLimbs]) {
  Columns t;
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) {
    t.column[i] = broadcast(kOfProduct.column[i] + Reduction<Modulus>::kExponents.column[i]);
  }
  Reduction<Modulus> reduction{.t = t};
  add_products<0, 8>(t, a, b);
  reduction.take_limbs();
  add_products<8, 9>(t, a, b);
  reduction.fold(0);
  reduction.fold(1);
  reduction.take_quotient();
  reduction.fold(2);
  reduction.fold(3);
  reduction.fold(4);
  reduction.add_multiple();
  return t;
}
// The result of a reduction is less than this many p, for t < Times * p^2. 2^260 is more than
// 84.64 p.
template <unsigned Times>
  requires(Times <= kMostBound)
constexpr unsigned kReduced = static_cast<unsigned>(2.584 + Times / 84.64) + 1;

}  // namespace
}  // namespace zkp::prover::backend
