#pragma once

#include "prover/backend/signed_limbs.h"

// This header sums products of signed limbs in columns, and reduces these to t / 2^255 mod p.
//
// A product of two limbs takes four operations, one fewer than in products_fma.h, because the FMA
// that computes its upper half also adds that to a sum. The reduction is that of folding.h: it
// folds the four lowest limbs into the others, and takes one Montgomery step.
namespace zkp::prover::backend::inline ZKP_CURVE {
namespace {

// Keeps the compiler from reordering the steps of a product, which would need more registers.
ZKP_LANES Doubles pinned(Doubles a) {
  __asm__ volatile("" : "+x"(a.lanes));
  return a;
}

// Adds a * b to `high`, which rounds to a multiple of 2^51, and returns what is missing: at most U.
// Reading b twice from memory takes one instruction fewer than copying a register.
ZKP_LANES Doubles remainder_of(Doubles a, const volatile Doubles& b, Doubles& high) {
  const Doubles before = high;
  high = pinned(fused(a, {b.lanes}, before));
  return fused(a, {b.lanes}, before - high);
}

// A sum of products of limbs, whose value is low + upper(). The upper halves go to two chains, each
// of which has room for ±4 U^2. The compiler drops additions to -0, and computes `size` itself.
struct Column {
  Doubles low = all(-0.0), banked = all(-0.0);
  Doubles high[2] = {all(kRounder), all(-kRounder)};
  std::size_t size = 0;  // `low` is within ±size * U.

  [[nodiscard]] ZKP_LANES Doubles upper() const { return high[0] + high[1] + banked; }

  ZKP_LANES void add(Doubles a, const Doubles& b, std::size_t chain) {
    make_room(1);
    low = pinned(low + remainder_of(a, b, high[chain]));
  }
  // Prepares `low` for a summand within ±more * U.
  ZKP_LANES void make_room(std::size_t more) {
    if (size + more > 8) {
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

// Columns 5 to 8 of a reduced product, before their carries. upper[i] carries into limb i.
struct Unfinished {
  Doubles low[kTop], upper[kLimbs];

  // The sum that chooses `whole` can exceed 8 U and round, which makes a limb larger by at most 1.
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
  const auto vector = [](double x) { return Doubles{__m256d{x, x, x, x}}; };
  ReductionFactors factors{};
  for (std::size_t j = 0; j < kLimbs; ++j) {
    for (std::size_t i = 0; i < kTop; ++i) factors.fold[i].limb[j] = vector(fold_factor(i).limb[j]);
    factors.p.limb[j] = vector(kSignedP.limb[j]);
  }
  factors.inverse = vector(kSignedInverse);
  return factors;
}();

// The methods are the steps of a reduction, in order. With t for the sum of the top limbs of two
// factors, the chains of the upper columns receive at most these multiples of U^2 in the end:
//
//   column    4        5           6        7           8
//   first     t + 1    t + 0.55    t + 1    t + 0.03    t^2 / 4 + 1.52
//   second    3.73     3.76        2.95     1.38        0
struct SignedReduction {
  SignedColumns column = {};
  Doubles folded[kTop] = {}, quotient = {};

  // Turns columns 0 to 3 into limbs within ±(U + 16).
  // REQUIRES: columns 0 to 4 hold the sum of `products` products.
  ZKP_LANES void take_limbs(std::size_t products) {
    column[0].make_room(7);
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
  // REQUIRES: column 4 is complete.
  ZKP_LANES void take_quotient() {
    Doubles unused = all(kRounder);
    quotient = pinned(remainder_of(column[kTop].low, kReductionFactors.inverse, unused));
  }
  // Adds quotient * p, which makes column 4 a multiple of 2^51. The carry of that column takes the
  // ninth remainder of column 5 along.
  ZKP_LANES Unfinished add_multiple() {
    const Limbs& p = kReductionFactors.p;
    const Doubles ninth = remainder_of(quotient, p.limb[1], column[5].high[0]);
    column[6].add(quotient, p.limb[2], 1);
    column[7].add(quotient, p.limb[3], 0);
    column[8].add(quotient, p.limb[4], 0);
    const Doubles carry = column[4].upper() + fused(quotient, p.limb[0], column[4].low);
    return {{column[5].low, column[6].low, column[7].low, column[8].low},
            {fused(ninth, all(kRadix), carry), column[5].upper(), column[6].upper(),
             column[7].upper(), column[8].upper()}};
  }
};

}  // namespace
}  // namespace zkp::prover::backend::inline ZKP_CURVE
