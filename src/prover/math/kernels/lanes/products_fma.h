#pragma once

#if !defined(__wasm__)
#include "prover/math/kernels/lanes/halves_x86.h"
#endif
#include "prover/math/kernels/lanes/folding.h"

// This header implements the multiplications of lanes.h with fused multiply-add (FMA).
//
// AVX2, AVX-512 F and relaxed SIMD have no multiplication of 52-bit integers, but FMA multiplies
// doubles, whose significands have 53 bits (Emmart, Zheng, Weems 2018). Two FMAs split the product
// of two limbs into high * 2^52 + low, where -1 <= high < 2^52 and 0 <= low <= 1.5 * 2^52.
// test/bounds proves that no column overflows, and that the reductions are right.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// An NTT starts to reduce a product once this many columns are complete. The other columns are
// computed while the CPU waits for the quotient.
constexpr std::size_t kEarlyColumns = 2;

// A product before reduction: column i has the weight 2^(52 i). Carries are not yet propagated.
// Invariant: all columns but the last are in [0, 2^59).
template <std::size_t N>
struct Columns {
  Vector column[2 * N];
};

// Each half of a product adds a bias to its column, because it includes the exponent bits of a
// double. This struct collects the value to add to each column so that the biases cancel.
template <std::size_t N>
struct Exponents {
  std::uint64_t column[2 * N];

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
template <auto Value>
ZKP_LANES FactorLimb constant_factor(std::size_t limb) {
  static constexpr auto kDoubles = [] {
    auto doubles = Value;
    for (std::uint64_t& entry : doubles.limb) {
      entry = __builtin_bit_cast(std::uint64_t, static_cast<double>(entry));
    }
    return doubles;
  }();
  return restored(broadcast_entry(kDoubles.limb[limb]));
}

// The initial columns that cancel the biases of a * b.
template <std::size_t N>
constexpr auto kOfProduct = [] {
  Exponents<N> exponents{};
  for (std::size_t i = 0; i < N; ++i) {
    for (std::size_t j = 0; j < N; ++j) exponents.remove(i + j);
  }
  return exponents;
}();
// Adds all a[i] * b[j] with First <= i + j < End, in the order of i + j.
template <std::size_t First, std::size_t End, std::size_t N>
ZKP_LANES void add_products(Columns<N>& t, const FactorLimb (&a)[N], const FactorLimb (&b)[N]) {
  constexpr std::size_t kFirst = First < N ? 0 : First + 1 - N;
  ZKP_UNROLL
  for (std::size_t i = kFirst; i <= First - kFirst; ++i) {
    add_product(t.column[First], t.column[First + 1], a[i], b[First - i]);
  }
  if constexpr (First + 1 < End) add_products<First + 1, End>(t, a, b);
}

// These functions return a * b and a^2. No column has more than 2 N - 1 halves.
template <std::size_t N>
ZKP_LANES Columns<N> column_product(const FactorLimb (&a)[N], const FactorLimb (&b)[N]) {
  Columns<N> t;
  for (std::size_t i = 0; i < 2 * N; ++i) t.column[i] = broadcast_entry(kOfProduct<N>.column[i]);
  add_products<0, 2 * N - 1>(t, a, b);
  return t;
}
template <std::size_t N>
ZKP_LANES Columns<N> column_square(const FactorLimb (&a)[N]) {
  static constexpr auto kMixed = [] {
    Exponents<N> exponents{};
    for (std::size_t i = 0; i < N; ++i) {
      for (std::size_t j = i + 1; j < N; ++j) exponents.remove(i + j);
    }
    return exponents;
  }();
  static constexpr auto kSquares = [] {
    Exponents<N> exponents{};
    for (std::size_t i = 0; i < N; ++i) exponents.remove(2 * i);
    return exponents;
  }();
  Columns<N> t;
  for (std::size_t i = 0; i < 2 * N; ++i) t.column[i] = broadcast_entry(kMixed.column[i]);
  ZKP_UNROLL
  for (std::size_t sum = 1; sum + 2 < 2 * N; ++sum) {
    ZKP_UNROLL
    for (std::size_t i = sum < N ? 0 : sum + 1 - N; 2 * i < sum; ++i) {
      add_product(t.column[sum], t.column[sum + 1], a[i], a[sum - i]);
    }
  }
  for (std::size_t i = 0; i < 2 * N; ++i) {
    t.column[i] = t.column[i] + t.column[i] + broadcast_entry(kSquares.column[i]);
  }
  for (std::size_t i = 0; i < N; ++i) {
    add_product(t.column[2 * i], t.column[2 * i + 1], a[i], a[i]);
  }
  return t;
}

// The methods are the steps of a reduction, in order. The upper half of the columns becomes
// t / R mod p, a value below t / R + Folding::kGrowth * p. The largest column receives 2 N halves,
// so the resulting columns are below 2^59 too.
template <class Modulus, std::size_t N = Modulus::kLimbs>
struct Reduction {
  static constexpr std::size_t kFolded = Folding<Modulus>::kCount;

  // These values must be added to the columns before fold().
  static constexpr Exponents<N> kExponents = [] {
    Exponents<N> exponents{};
    for (std::size_t j = 0; j < N; ++j) exponents.remove(kFolded + j, kFolded + 1);
    return exponents;
  }();

  Columns<N>& t;
  FactorLimb limb[kFolded];
  FactorLimb quotient;

  // REQUIRES: the first kFolded columns are complete.
  ZKP_LANES void take_limbs() {
    for (std::size_t i = 0; i < kFolded; ++i) {
      limb[i] = factor_limb(t.column[i]);
      t.column[i + 1] = t.column[i + 1] + carry_of(t.column[i]);
    }
  }
  // The caller runs this step for each j < N.
  template <std::size_t I = 0>
  ZKP_LANES void fold(std::size_t j) {
    add_product(t.column[kFolded + j], t.column[N + j], limb[I],
                constant_factor<Folding<Modulus>::template kFactor<I>>(j));
    if constexpr (I + 1 < kFolded) fold<I + 1>(j);
  }
  // REQUIRES: the next column is complete too, and fold(0) has run.
  ZKP_LANES void take_quotient() {
    quotient =
        low_half(before_last_product(t.column[kFolded]), broadcast_factor(Modulus::kInverse));
  }
  ZKP_LANES void add_multiple() {
    ZKP_UNROLL
    for (std::size_t j = 0; j < N; ++j) {
      add_product(t.column[kFolded + j], t.column[N + j], quotient,
                  constant_factor<Modulus::kValue>(j));
    }
    t.column[N] = t.column[N] + carry_of(t.column[kFolded]);
  }
};
template <class Modulus, std::size_t N>
ZKP_LANES void reduce(Columns<N>& t) {
  Reduction<Modulus> reduction{.t = t};
  reduction.take_limbs();
  for (std::size_t i = N - 1; i < 2 * N; ++i) {
    t.column[i] = t.column[i] + broadcast_entry(Reduction<Modulus>::kExponents.column[i]);
  }
  reduction.fold(0);
  reduction.take_quotient();
  ZKP_UNROLL
  for (std::size_t j = 1; j < N; ++j) reduction.fold(j);
  reduction.add_multiple();
}

// Combines column_product() and reduce() in the order that was fastest on Zen 3, in which each step
// finds its inputs ready.
template <class Modulus, std::size_t N>
ZKP_LANES Columns<N> reduced_product(const FactorLimb (&a)[N], const FactorLimb (&b)[N]) {
  static constexpr Exponents<N> kOfBoth = [] {
    Exponents<N> exponents = Reduction<Modulus>::kExponents;
    for (std::size_t i = 0; i < 2 * N; ++i) exponents.column[i] += kOfProduct<N>.column[i];
    return exponents;
  }();
  Columns<N> t;
  for (std::size_t i = 0; i < 2 * N; ++i) t.column[i] = broadcast_entry(kOfBoth.column[i]);
  Reduction<Modulus> reduction{.t = t};
  add_products<0, 2 * N - 2>(t, a, b);
  reduction.take_limbs();
  add_products<2 * N - 2, 2 * N - 1>(t, a, b);
  reduction.fold(0);
  reduction.fold(1);
  reduction.take_quotient();
  ZKP_UNROLL
  for (std::size_t j = 2; j < N; ++j) reduction.fold(j);
  reduction.add_multiple();
  return t;
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
