#pragma once

#if defined(__wasm__)
#include "prover/backend/halves_relaxed.h"
#else
#include "prover/backend/halves_avx2fma.h"
#endif
#include "prover/backend/folding.h"

// This header implements the multiplications of lanes.h with fused multiply-add (FMA).
//
// AVX2 and relaxed SIMD have no multiplication of 52-bit integers, but FMA multiplies doubles,
// whose significands have 53 bits (Emmart, Zheng, Weems 2018). Two FMAs split the product of two
// limbs into high * 2^52 + low, where -1 <= high < 2^52 and 0 <= low <= 1.5 * 2^52. test/bounds
// proves that no column overflows, and that the reductions are right.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

// An NTT starts to reduce a product once this many columns are complete. The other columns are
// computed while the CPU waits for the quotient.
constexpr std::size_t kEarlyColumns = 2;

// A product before reduction: column i has the weight 2^(52 i). Carries are not yet propagated.
// Invariant: all columns but the last are in [0, 2^59).
struct Columns {
  Vector column[2 * kLimbs];
};

// Each half of a product adds a bias to its column, because it includes the exponent bits of a
// double. This struct collects the value to add to each column so that the biases cancel.
struct Exponents {
  std::uint64_t column[2 * kLimbs];

  constexpr void remove_low(std::size_t at, std::uint64_t products = 1) {
    column[at] -= products * kLowBias;
  }
  constexpr void remove_high(std::size_t at, std::uint64_t products = 1) {
    column[at] -= products * kHighBias;
  }
  constexpr void remove(std::size_t low_column, std::uint64_t products = 1) {
    remove_low(low_column, products);
    remove_high(low_column + 1, products);
  }
};

// Returns the lower 52 bits of a column that still lacks one lower half, although the bias of that
// half has already been subtracted.
ZKP_LANES FactorLimb before_last_product(Vector column) {
  constexpr std::uint64_t kBits = kLowBias & kLimbMask;
  return factor_limb(kBits == 0 ? column : column + broadcast(kBits));
}

// Returns one limb of a constant in all lanes.
template <Constant Value>
ZKP_LANES FactorLimb constant_factor(std::size_t limb) {
  static constexpr Constant kDoubles = [] {
    Constant doubles = Value;
    for (std::uint64_t& entry : doubles.limb) {
      entry = __builtin_bit_cast(std::uint64_t, static_cast<double>(entry));
    }
    return doubles;
  }();
  return restored(broadcast_entry(kDoubles.limb[limb]));
}

// The initial columns that cancel the biases of a * b.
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

// These functions return a * b and a^2. No column has more than four lower and five upper halves,
// or five lower and four upper ones, so each is less than 2^56.
ZKP_LANES Columns column_product(const FactorLimb (&a)[kLimbs], const FactorLimb (&b)[kLimbs]) {
  Columns t;
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) t.column[i] = broadcast_entry(kOfProduct.column[i]);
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
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) t.column[i] = broadcast_entry(kMixed.column[i]);
  ZKP_UNROLL
  for (std::size_t sum = 1; sum + 2 < 2 * kLimbs; ++sum) {
    ZKP_UNROLL
    for (std::size_t i = sum < kLimbs ? 0 : sum + 1 - kLimbs; 2 * i < sum; ++i) {
      add_product(t.column[sum], t.column[sum + 1], a[i], a[sum - i]);
    }
  }
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) {
    t.column[i] = t.column[i] + t.column[i] + broadcast_entry(kSquares.column[i]);
  }
  for (std::size_t i = 0; i < kLimbs; ++i) {
    add_product(t.column[2 * i], t.column[2 * i + 1], a[i], a[i]);
  }
  return t;
}

// The methods are the steps of a reduction, in order. The upper five columns become
// t / 2^260 mod p, a value below t / 2^260 + 2.584 p (see Folding). The largest column receives ten
// lower and upper halves, so the resulting columns are below 2^59 too.
template <class Modulus>
struct Reduction {
  static constexpr std::size_t kFolded = Folding<Modulus>::kCount;

  // These values must be added to the columns before fold().
  static constexpr Exponents kExponents = [] {
    Exponents exponents{};
    for (std::size_t j = 0; j < kLimbs; ++j) exponents.remove(kFolded + j, kFolded + 1);
    return exponents;
  }();

  Columns& t;
  FactorLimb limb[kFolded];
  FactorLimb quotient;

  // REQUIRES: columns 0 to 3 are complete.
  ZKP_LANES void take_limbs() {
    for (std::size_t i = 0; i < kFolded; ++i) {
      limb[i] = factor_limb(t.column[i]);
      t.column[i + 1] = t.column[i + 1] + carry_of(t.column[i]);
    }
  }
  // The caller runs this step for each j < kLimbs.
  ZKP_LANES void fold(std::size_t j) {
    using Factors = Folding<Modulus>;
    Vector& low = t.column[kFolded + j];
    Vector& high = t.column[kLimbs + j];
    add_product(low, high, limb[0], constant_factor<Factors::kFold0>(j));
    add_product(low, high, limb[1], constant_factor<Factors::kFold1>(j));
    add_product(low, high, limb[2], constant_factor<Factors::kFold2>(j));
    add_product(low, high, limb[3], constant_factor<Factors::kFold3>(j));
  }
  // REQUIRES: column 4 is complete, and fold(0) has run.
  ZKP_LANES void take_quotient() {
    quotient =
        low_half(before_last_product(t.column[kFolded]), broadcast_factor(Modulus::kInverse));
  }
  ZKP_LANES void add_multiple() {
    ZKP_UNROLL
    for (std::size_t j = 0; j < kLimbs; ++j) {
      add_product(t.column[kFolded + j], t.column[kLimbs + j], quotient,
                  constant_factor<Modulus::kValue>(j));
    }
    t.column[kLimbs] = t.column[kLimbs] + carry_of(t.column[kFolded]);
  }
};
template <class Modulus>
ZKP_LANES void reduce(Columns& t) {
  Reduction<Modulus> reduction{.t = t};
  reduction.take_limbs();
  for (std::size_t i = kLimbs - 1; i < 2 * kLimbs; ++i) {
    t.column[i] = t.column[i] + broadcast_entry(Reduction<Modulus>::kExponents.column[i]);
  }
  reduction.fold(0);
  reduction.take_quotient();
  ZKP_UNROLL
  for (std::size_t j = 1; j < kLimbs; ++j) reduction.fold(j);
  reduction.add_multiple();
}

// Combines column_product() and reduce() in the order that was fastest on Zen 3, in which each step
// finds its inputs ready.
template <class Modulus>
ZKP_LANES Columns reduced_product(const FactorLimb (&a)[kLimbs], const FactorLimb (&b)[kLimbs]) {
  static constexpr Exponents kOfBoth = [] {
    Exponents exponents = Reduction<Modulus>::kExponents;
    for (std::size_t i = 0; i < 2 * kLimbs; ++i) exponents.column[i] += kOfProduct.column[i];
    return exponents;
  }();
  Columns t;
  for (std::size_t i = 0; i < 2 * kLimbs; ++i) t.column[i] = broadcast_entry(kOfBoth.column[i]);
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

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
