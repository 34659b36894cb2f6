#pragma once

#include "prover/math/kernels/lanes/signed_columns.h"

// This header computes Montgomery products a * b / S mod p with signed limbs, and sums of two
// products with a single reduction.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// ProductOf, Square, Twice and Sum describe what to compute. add_to() adds the columns from `first`
// to `last` of that to t.
template <unsigned A, unsigned B, bool IsSquare = false>
struct ProductOf {
  // The top limbs add up to less than 3 U, as the chains require.
  static_assert((A + B) * kSignedP.limb[kTop] < 150 * kRadix);
  static constexpr unsigned kCount = 1, kWeight = A * B;
  const Balanced<A>& a;
  const Balanced<B>& b;

  ZKP_LANES void add_to(SignedColumns& t, std::size_t first, std::size_t last,
                        double sign = 1) const {
    ZKP_UNROLL
    for (std::size_t i = 0; i < kLimbs; ++i) {
      const Doubles once = a.limb[i] * all(sign), twice = once + once;
      ZKP_UNROLL
      for (std::size_t j = 0; j < kLimbs; ++j) {
        if (i + j < first || i + j > last || (IsSquare && j < i)) continue;
        const bool is_inner = i != j && i % kTop != 0 && j % kTop != 0;
        t[i + j].add(IsSquare && i < j ? twice : once, b.limb[j], is_inner);
      }
    }
  }
};
template <unsigned A, unsigned B>
ZKP_LANES ProductOf<A, B> operator*(const Balanced<A>& a, const Balanced<B>& b) {
  return {a, b};
}
template <unsigned A>
ZKP_LANES ProductOf<A, A, true> squared(const Balanced<A>& a) {
  return {a, a};
}

template <class Change>
ZKP_LANES void for_columns(SignedColumns& t, std::size_t first, std::size_t last, Change change) {
  ZKP_UNROLL
  for (std::size_t k = 0; k < 2 * kLimbs - 1; ++k) {
    if (k >= first && k <= last) change(t[k]);
  }
}

// The columns have room for two products only if all factors are small.
template <bool IsSquare>
using SmallProduct = ProductOf<kSmall, kSmall, IsSquare>;

struct Twice {
  static constexpr unsigned kCount = 2, kWeight = 2 * kSmall * kSmall;
  SmallProduct<false> product;

  ZKP_LANES void add_to(SignedColumns& t, std::size_t first, std::size_t last) const {
    if constexpr (kHasOneChain) return product.add_to(t, first, last, 2);
    product.add_to(t, first, last);
    for_columns(t, first, last, [](auto& column) ZKP_INLINED { column.twice(); });
  }
};

template <bool IsSquare>
struct Sum {
  static constexpr unsigned kCount = 2, kWeight = 2 * kSmall * kSmall;
  SmallProduct<IsSquare> left;
  double sign;  // ±1
  SmallProduct<IsSquare> right;

  ZKP_LANES void add_to(SignedColumns& t, std::size_t first, std::size_t last) const {
    left.add_to(t, first, last);
    if constexpr (!kHasOneChain) {
      for_columns(t, first, last, [](auto& column) ZKP_INLINED { column.bank(); });
    }
    right.add_to(t, first, last, sign);
  }
};

// These functions multiply and reduce, in the order that was fastest. In between, they call
// meanwhile(0) to meanwhile(kLimbs), whose short chains of dependent operations then cost no
// waiting. The columns of one step take turns, so that their chains overlap.
template <class Formula, class Meanwhile>
ZKP_LANES void multiply_five_limbs(SignedReduction& reduction, const Formula& formula,
                                   const Meanwhile& meanwhile) {
  formula.add_to(reduction.column, 0, 3);
  formula.add_to(reduction.column, 4, 4);
  meanwhile(0);
  reduction.take_limbs(Formula::kCount);
  formula.add_to(reduction.column, 5, 6);
  meanwhile(1);
  reduction.fold(4, 5);
  meanwhile(2);
  formula.add_to(reduction.column, 7, 8);
  meanwhile(3);
  reduction.take_quotient();
  reduction.fold(6, 8);
  meanwhile(4);
  meanwhile(5);
}
template <class Formula, class Meanwhile>
ZKP_LANES void multiply_eight_limbs(SignedReduction& reduction, const Formula& formula,
                                    const Meanwhile& meanwhile) {
  formula.add_to(reduction.column, 0, 3);
  meanwhile(0);
  formula.add_to(reduction.column, 4, 6);
  reduction.take_limbs(Formula::kCount);
  meanwhile(1);
  formula.add_to(reduction.column, 7, 10);
  meanwhile(2);
  meanwhile(3);
  reduction.fold(7, 10);
  reduction.take_quotient();
  meanwhile(4);
  meanwhile(5);
  formula.add_to(reduction.column, 11, 14);
  meanwhile(6);
  meanwhile(7);
  reduction.fold(11, 14);
  meanwhile(8);
}

template <class Formula, class Meanwhile>
ZKP_LANES Unfinished start(const Formula& formula, const Meanwhile& meanwhile) {
  static_assert(kLimbs == 5 || kLimbs == 8);
  SignedReduction reduction;
  if constexpr (kLimbs == 5) multiply_five_limbs(reduction, formula, meanwhile);
  if constexpr (kLimbs == 8) multiply_eight_limbs(reduction, formula, meanwhile);
  return reduction.add_multiple();
}

template <class Formula>
ZKP_LANES auto computed(const Formula& formula) {
  Balanced<reduced_bound(Formula::kWeight)> result;
  start(formula, [](std::size_t /*step*/) {}).finish(result);
  return result;
}

// Computes one product after the other. The last steps of a product wait for each other, so they
// run among the first steps of the next one. A result is therefore stored only by the next call,
// before that calls meanwhile(0) to meanwhile(kTop), and must not be a factor in that call.
class Pipeline {
 public:
  // The first call stores 0 in `nowhere`.
  ZKP_LANES explicit Pipeline(Limbs& nowhere) : out_(&nowhere) {}

  template <unsigned Bound, class Formula, class Meanwhile>
  ZKP_LANES void compute(Balanced<Bound>& out, const Formula& formula, const Meanwhile& meanwhile) {
    static_assert(reduced_bound(Formula::kWeight) <= Bound);
    last_ = start(
        formula, [&](std::size_t step) ZKP_INLINED { step == 0 ? finish() : meanwhile(step - 1); });
    out_ = &out;
  }
  template <unsigned Bound, class Formula>
  ZKP_LANES void compute(Balanced<Bound>& out, const Formula& formula) {
    compute(out, formula, [](std::size_t /*step*/) {});
  }
  // Stores the last result.
  ZKP_LANES void finish() const { last_.finish(*out_); }

 private:
  Unfinished last_{};
  Limbs* out_;
};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
