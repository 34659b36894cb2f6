#pragma once

#include "prover/math/kernels/avx512f/integers.h"

// This header completes the vectors of lanes.h with AVX-512 IFMA, which multiplies 52-bit
// integers. test/bounds proves that no column overflows, and that the reduction is right.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// Limbs may be negative, so subtractions need no loan (see lanes.h).
constexpr bool kSignedCarries = true;
constexpr std::uint64_t kLoanOfLimb = 0;

// Integer multiplications need no rounding mode.
struct [[maybe_unused]] ArithmeticMode {};

// Returns the lower 64 bits of (high, low) >> Bits.
template <unsigned Bits>
ZKP_LANES Vector shifted_right(Vector low, Vector high) {
  return {_mm512_shrdi_epi64(low.lanes, high.lanes, Bits)};
}
template <unsigned Bits = 52>
ZKP_LANES Vector carry_of(Vector column) {
  return {_mm512_srai_epi64(column.lanes, Bits)};
}
// These functions multiply the lower 52 bits of a and b, and add one half of the product to `sum`.
ZKP_LANES Vector low_product(Vector sum, Vector a, Vector b) {
  return {_mm512_madd52lo_epu64(sum.lanes, a.lanes, b.lanes)};
}
ZKP_LANES Vector high_product(Vector sum, Vector a, Vector b) {
  return {_mm512_madd52hi_epu64(sum.lanes, a.lanes, b.lanes)};
}

// Returns table.entry[index % 16] in each lane.
ZKP_LANES Vector looked_up(const LookupTable& table, Vector index) {
  const __m512i low = _mm512_load_si512(table.entry);
  const __m512i high = _mm512_load_si512(table.entry + kLanes);
  return {_mm512_permutex2var_epi64(low, index.lanes, high)};
}

// A limb of a factor. Multiplications ignore the upper 12 bits.
using FactorLimb = Vector;
ZKP_LANES FactorLimb factor_limb(Vector a) { return a; }
ZKP_LANES FactorLimb broadcast_factor(std::uint64_t limb) { return broadcast(limb); }
// These functions convert a limb to and from the bits that tables store.
ZKP_LANES Vector stored(FactorLimb a) { return a; }
ZKP_LANES FactorLimb restored(Vector a) { return a; }

// A lower half is at most this many times 2^51.
constexpr unsigned kMaxLow = 2;
// These functions add a * b, or one half of it, to columns.
ZKP_LANES void add_low_half(Vector& low, FactorLimb a, FactorLimb b) {
  low = low_product(low, a, b);
}
ZKP_LANES void add_high_half(Vector& high, FactorLimb a, FactorLimb b) {
  high = high_product(high, a, b);
}
ZKP_LANES void add_product(Vector& low, Vector& high, FactorLimb a, FactorLimb b) {
  add_low_half(low, a, b);
  add_high_half(high, a, b);
}
// An NTT starts to reduce a product once this many columns are complete, which here is all of them.
constexpr std::size_t kEarlyColumns = 5;

// Integer products have no exponent bits to cancel, unlike the doubles of products_fma.h.
template <std::size_t N>
struct Exponents {
  std::uint64_t column[2 * N];

  constexpr void remove_low(std::size_t /*at*/) {}
  constexpr void remove_high(std::size_t /*at*/) {}
  constexpr void remove(std::size_t /*low_column*/) {}
};
ZKP_LANES FactorLimb before_last_product(Vector column) { return column; }
template <auto Value>
ZKP_LANES FactorLimb constant_factor(std::size_t limb) {
  return broadcast(Value.limb[limb]);
}
ZKP_LANES FactorLimb low_half(FactorLimb a, FactorLimb b) { return low_product(zero(), a, b); }
ZKP_LANES FactorLimb high_half(FactorLimb a, FactorLimb b) { return high_product(zero(), a, b); }

// A product before reduction: column i has the weight 2^(52 i). Columns are signed, and their
// carries are not yet propagated.
template <std::size_t N>
struct Columns {
  Vector column[2 * N];
};

// These functions return a * b and a^2.
template <std::size_t N>
ZKP_LANES Columns<N> column_product(const FactorLimb (&a)[N], const FactorLimb (&b)[N]) {
  Columns<N> t;
  for (Vector& column : t.column) column = zero();
  for (std::size_t i = 0; i < N; ++i) {
    for (std::size_t j = 0; j < N; ++j) {
      t.column[i + j] = low_product(t.column[i + j], a[i], b[j]);
      t.column[i + j + 1] = high_product(t.column[i + j + 1], a[i], b[j]);
    }
  }
  return t;
}
template <std::size_t N>
ZKP_LANES Columns<N> column_square(const FactorLimb (&a)[N]) {
  Columns<N> t;
  for (Vector& column : t.column) column = zero();
  for (std::size_t i = 0; i < N; ++i) {
    for (std::size_t j = i + 1; j < N; ++j) {
      t.column[i + j] = low_product(t.column[i + j], a[i], a[j]);
      t.column[i + j + 1] = high_product(t.column[i + j + 1], a[i], a[j]);
    }
  }
  for (Vector& column : t.column) column = column + column;
  for (std::size_t i = 0; i < N; ++i) {
    t.column[2 * i] = low_product(t.column[2 * i], a[i], a[i]);
    t.column[2 * i + 1] = high_product(t.column[2 * i + 1], a[i], a[i]);
  }
  return t;
}

// Sets the upper half of the columns to t / R mod p, a value below t / R + p + p / 2^51. The lowest
// limbs are folded with kFold, which needs no multiplication for the quotient. Two Montgomery steps
// follow.
template <class Modulus, std::size_t N>
ZKP_LANES void reduce(Columns<N>& t) {
  constexpr std::size_t kFolded = N - 2;
  for (std::size_t i = 0; i < kFolded; ++i) {
    const Vector folded = t.column[i];
    t.column[i + 1] = t.column[i + 1] + carry_of(folded);
    for (std::size_t j = 0; j < N; ++j) {
      const Vector fold = broadcast(Modulus::kFold.limb[j]);
      t.column[i + 1 + j] = low_product(t.column[i + 1 + j], folded, fold);
      t.column[i + 2 + j] = high_product(t.column[i + 2 + j], folded, fold);
    }
  }
  for (std::size_t i = kFolded; i < N; ++i) {
    const Vector factor = low_product(zero(), t.column[i], broadcast(Modulus::kInverse));
    for (std::size_t j = 0; j < N; ++j) {
      const Vector limb = broadcast(Modulus::kValue.limb[j]);
      t.column[i + j] = low_product(t.column[i + j], factor, limb);
      t.column[i + j + 1] = high_product(t.column[i + j + 1], factor, limb);
    }
    t.column[i + 1] = t.column[i + 1] + carry_of(t.column[i]);
  }
}
template <class Modulus, std::size_t N>
ZKP_LANES Columns<N> reduced_product(const FactorLimb (&a)[N], const FactorLimb (&b)[N]) {
  Columns<N> t = column_product(a, b);
  reduce<Modulus>(t);
  return t;
}
// Reducing a value below times * p^2 gives less than this many p.
template <class Modulus>
constexpr unsigned bound_of_reduction(std::uint64_t /*times*/) {
  return 2;
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
