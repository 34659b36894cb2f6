#pragma once

#include "prover/math/kernels/lanes/lanes.h"

// This header implements Fq and Fq2 with lanes.h. Only the files of SIMD backends may include it.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

using Fq = Modulus<curve_constants::FqParams>;

template <unsigned Bound>
using FqLanes = Lanes<Fq, Bound>;
template <unsigned Bound>
using FqUncarried = Uncarried<Fq, Bound>;
template <unsigned Bound>
using FqFactor = Factor<Fq, Bound>;

// One element c0 + c1 u of Fq2 per lane, with coefficients in one of the forms above.
template <template <unsigned> class Form, unsigned Bound>
struct Fq2Form {
  Form<Bound> c0, c1;

  Fq2Form() = default;
  ZKP_LANES Fq2Form(const Form<Bound>& c0_, const Form<Bound>& c1_) : c0(c0_), c1(c1_) {}
  // Allows the same conversions as the coefficients do.
  template <template <unsigned> class Other, unsigned Smaller>
  ZKP_LANES Fq2Form(const Fq2Form<Other, Smaller>& other) : c0(other.c0), c1(other.c1) {}
};
template <unsigned Bound>
using Fq2Lanes = Fq2Form<FqLanes, Bound>;
template <unsigned Bound>
using Fq2Uncarried = Fq2Form<FqUncarried, Bound>;
template <unsigned Bound>
using Fq2Factor = Fq2Form<FqFactor, Bound>;

template <unsigned Bound>
ZKP_LANES Fq2Lanes<Bound> carried(const Fq2Uncarried<Bound>& a) {
  return {carried(a.c0), carried(a.c1)};
}
template <unsigned Bound>
ZKP_LANES Fq2Factor<Bound> factor_of(const Fq2Uncarried<Bound>& a) {
  return {factor_of(a.c0), factor_of(a.c1)};
}
template <unsigned A, unsigned B, template <unsigned> class FormA, template <unsigned> class FormB>
ZKP_LANES Fq2Uncarried<A + B> sum(const Fq2Form<FormA, A>& a, const Fq2Form<FormB, B>& b) {
  return {sum(a.c0, b.c0), sum(a.c1, b.c1)};
}
template <unsigned A, unsigned B, template <unsigned> class FormA, template <unsigned> class FormB>
ZKP_LANES Fq2Uncarried<A + B> difference(const Fq2Form<FormA, A>& a, const Fq2Form<FormB, B>& b) {
  return {difference(a.c0, b.c0), difference(a.c1, b.c1)};
}
template <unsigned Shift, template <unsigned> class Form, unsigned Bound>
ZKP_LANES Fq2Uncarried<Bound << Shift> shifted(const Fq2Form<Form, Bound>& a) {
  return {shifted<Shift>(a.c0), shifted<Shift>(a.c1)};
}

// Uses Karatsuba's method with one reduction per coefficient (Aranha et al. 2011, section 3.1).
template <unsigned A, unsigned B>
ZKP_LANES Fq2Uncarried<kProductOf<Fq, A, B> + 1> product(const Fq2Lanes<A>& a,
                                                         const Fq2Lanes<B>& b) {
  constexpr unsigned kBound = kProductOf<Fq, A, B> + 1;
  static_assert(kProductOf<Fq, 2 * A, B> <= kBound);
  const auto low = wide_product(a.c0, b.c0);
  const auto high = wide_product(a.c1, b.c1);
  const auto all = wide_product(factor_of(sum(a.c0, a.c1)), factor_of(sum(b.c0, b.c1)));
  return {reduced<Fq, kBound, 1>(subtract(low, high)),
          reduced<Fq, kBound>(subtract(all, add(low, high)))};
}
template <unsigned A>
ZKP_LANES Fq2Uncarried<kProductOf<Fq, 2 * A, 2 * A>> square(const Fq2Lanes<A>& a) {
  return {product(factor_of(sum(a.c0, a.c1)), factor_of(difference(a.c0, a.c1))),
          product(factor_of(sum(a.c0, a.c0)), a.c1)};
}
template <template <unsigned> class Form, unsigned Bound>
ZKP_LANES Fq2Lanes<1> canonical(const Fq2Form<Form, Bound>& a) {
  return {canonical(a.c0), canonical(a.c1)};
}
template <unsigned Bound>
ZKP_LANES Fq2Lanes<1> canonical(const Fq2Uncarried<Bound>& a, Mask secret) {
  return {canonical(a.c0, secret), canonical(a.c1, secret)};
}
ZKP_LANES Fq2Uncarried<1> negated_where(Mask mask, const Fq2Lanes<1>& a) {
  return {negated_where(mask, a.c0), negated_where(mask, a.c1)};
}
template <template <unsigned> class Form, unsigned Bound>
ZKP_LANES Fq2Form<Form, Bound> selected(Mask mask, const Fq2Form<Form, Bound>& where_set,
                                        const Fq2Form<Form, Bound>& elsewhere) {
  return {selected(mask, where_set.c0, elsewhere.c0), selected(mask, where_set.c1, elsewhere.c1)};
}

ZKP_LANES FqLanes<2> one() { return power_of_two<Fq, Fq::kRadixBits>(); }
ZKP_LANES FqLanes<1> nothing() { return broadcast<Fq, 1>(Fq::Number{}); }  // Returns 0.

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
