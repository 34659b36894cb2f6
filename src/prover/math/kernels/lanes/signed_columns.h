#pragma once

#include "prover/math/kernels/lanes/signed_limbs.h"

// This header sums products of signed limbs in columns, and reduces these to t / S mod p.
//
// A product of two limbs takes four operations, one fewer than in products_fma.h, because the FMA
// that computes its upper half also adds that to a sum. The reduction is that of folding.h: it
// folds the lowest limbs into the others, and takes one Montgomery step.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// Keeps the compiler from reordering the steps of a product, which would need more registers.
ZKP_LANES Doubles pinned(Doubles a) {
  __asm__ volatile("" : "+v"(a.lanes));
  return a;
}

// Adds a * b to `high`, which rounds to a multiple of kRadix, and returns what is missing: at most
// U. Reading b twice from memory takes one instruction fewer than copying a register.
ZKP_LANES Doubles remainder_of(Doubles a, const volatile Doubles& b, Doubles& high) {
  const Doubles before = high;
  high = pinned(fused(a, {b.lanes}, before));
  return fused(a, {b.lanes}, before - high);
}

// The upper halves of a column go to chains, each of which has room for ±kRoom / 2 * U^2. With
// limbs of 48 bits, one chain is enough for a sum of two products and its reduction.
constexpr bool kHasOneChain = kRoom / 2 >= 3 * kLimbs;

// A sum of products of limbs, whose value is low + upper(). The compiler drops additions to -0, and
// computes `size` itself.
struct Column {
  Doubles low = all(-0.0), banked = all(-0.0);
  Doubles high[2] = {all(kRounder), all(-kRounder)};
  std::size_t size = 0;  // `low` is within ±size * U.

  [[nodiscard]] ZKP_LANES Doubles upper() const { return high[0] + high[1] + banked; }

  ZKP_LANES void add(Doubles a, const Doubles& b, std::size_t chain) {
    make_room(1);
    low = pinned(low + remainder_of(a, b, high[kHasOneChain ? 0 : chain]));
  }
  // Prepares `low` for a summand within ±more * U.
  ZKP_LANES void make_room(std::size_t more) {
    if (size + more > kRoom) {
      const Doubles before = high[0];
      high[0] = before + low;
      low = pinned(low + (before - high[0]));
      size = 1;
    }
    size += more;
  }
  // Empties the chains for a second product. This and twice() may be called only once.
  ZKP_LANES void bank() { *this = {.low = low, .banked = pinned(upper()), .size = size}; }
  ZKP_LANES void twice() {
    banked = upper();
    low = low + low;
    size *= 2;
  }
};
using SignedColumns = Column[2 * kLimbs - 1];

// The upper columns of a reduced product, before their carries. upper[i] carries into limb i.
struct Unfinished {
  Doubles low[kTop], upper[kLimbs];

  // The sum that chooses `whole` can exceed kRoom * U and round, which makes a limb larger by at most 1.
  ZKP_LANES void finish(Limbs& out) const {
    Doubles below{};
    ZKP_UNROLL
    for (std::size_t i = 0; i < kTop; ++i) {
      const Doubles whole = whole_part(with_carry(low[i], upper[i]));
      const Doubles rest = with_carry(low[i] - whole, upper[i]);
      out.limb[i] = pinned(i == 0 ? rest : with_carry(rest, below));
      below = whole;
    }
    out.limb[kTop] = (upper[kTop] + below) * all(1 / kRadix);
  }
};

// The constants of a reduction, as whole vectors, which instructions can read from memory.
struct ReductionFactors {
  Limbs fold[kTop], p;
  Doubles inverse;
};
constexpr ReductionFactors kReductionFactors = [] {
  ReductionFactors factors{};
  for (std::size_t j = 0; j < kLimbs; ++j) {
    for (std::size_t i = 0; i < kTop; ++i)
      factors.fold[i].limb[j] = constant_doubles(fold_factor(i).limb[j]);
    factors.p.limb[j] = constant_doubles(kSignedP.limb[j]);
  }
  factors.inverse = constant_doubles(kSignedInverse);
  return factors;
}();

// The methods are the steps of a reduction, in order. On BN254, with t for the sum of the top limbs
// of two factors, the chains of the upper columns receive at most these multiples of U^2 in the end:
//
//   column    4        5           6        7           8
//   first     t + 1    t + 0.55    t + 1    t + 0.03    t^2 / 4 + 1.52
//   second    3.73     3.76        2.95     1.38        0
struct SignedReduction {
  SignedColumns column = {};
  Doubles folded[kTop] = {}, quotient = {};

  // Turns the columns below kTop into limbs within ±(U + 16).
  // REQUIRES: these hold the sum of `products` products. With two chains, so does column kTop.
  ZKP_LANES void take_limbs(std::size_t products) {
    column[0].make_room(kRoom - 1);
    folded[0] = column[0].low;
    Doubles below{};
    ZKP_UNROLL
    for (std::size_t i = 1; i < kTop; ++i) {
      column[i].make_room(i * products / 2 + 1);
      const Doubles sum = with_carry(column[i].low, column[i - 1].upper());
      const Doubles whole = whole_part(sum);
      folded[i] = pinned(i == 1 ? sum - whole : with_carry(sum - whole, below));
      below = whole;
    }
    column[kTop].make_room(2 * products + 1);
    column[kTop].low = pinned(with_carry(column[kTop].low, column[kTop - 1].upper() + below));
  }
  // Folds these limbs into the columns from `first` to `last`.
  ZKP_LANES void fold(std::size_t first, std::size_t last) {
    ZKP_UNROLL
    for (std::size_t i = 0; i < kTop; ++i) {
      ZKP_UNROLL
      for (std::size_t k = kTop; k <= 2 * kTop; ++k) {
        if (k < first || k > last) continue;
        column[k].add(folded[i], kReductionFactors.fold[i].limb[k - kTop], k < 2 * kTop);
      }
    }
  }
  // REQUIRES: column kTop is complete.
  ZKP_LANES void take_quotient() {
    Doubles unused = all(kRounder);
    quotient = pinned(remainder_of(column[kTop].low, kReductionFactors.inverse, unused));
  }
  // Adds quotient * p, which makes column kTop a multiple of kRadix. The next column may have no
  // room for another remainder, so the carry of column kTop takes that one along.
  ZKP_LANES Unfinished add_multiple() {
    const Limbs& p = kReductionFactors.p;
    const Doubles last = remainder_of(quotient, p.limb[1], column[kLimbs].high[0]);
    ZKP_UNROLL
    for (std::size_t j = 2; j < kLimbs; ++j) column[kTop + j].add(quotient, p.limb[j], j == 2);
    const Doubles carry = column[kTop].upper() + fused(quotient, p.limb[0], column[kTop].low);
    Unfinished result;
    result.upper[0] = fused(last, all(kRadix), carry);
    ZKP_UNROLL
    for (std::size_t i = 0; i < kTop; ++i) {
      result.low[i] = column[kLimbs + i].low;
      result.upper[i + 1] = column[kLimbs + i].upper();
    }
    return result;
  }
};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
