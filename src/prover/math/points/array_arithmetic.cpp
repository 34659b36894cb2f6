#include "prover/math/points/array_arithmetic.h"

#include <algorithm>

#include "prover/math/field/secrets.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Applies Montgomery's trick as a binary tree, so that each level can use the array kernels. It
// multiplies the two halves element by element, inverts the products recursively, and multiplies
// those inverses by the opposite half. REQUIRES: `scratch` has 2 * count elements.
bool ArrayArithmetic<Fq>::invert_halves(Fq* values, std::size_t count, Fq* scratch,
                                        bool are_secret) const {
  constexpr std::size_t kFew = 8;
  if (count <= kFew) {
    if (are_secret) return invert_secrets(std::span(values, count), std::span(scratch, count));
    invert_batch(std::span(values, count), std::span(scratch, count));
    return true;
  }
  const std::size_t half = count / 2;
  const std::size_t product_count = count - half;
  Fq* const products = scratch;
  Fq* const rest = scratch + product_count;
  Fq* const upper = values + half;
  kernels_.multiply(products, values, upper, half);
  if (count % 2 != 0) products[half] = values[count - 1];
  const bool has_inverses = invert_halves(products, product_count, rest, are_secret);
  kernels_.multiply(rest, products, upper, half);
  kernels_.multiply(upper, products, values, half);
  std::copy_n(rest, half, values);
  if (count % 2 != 0) values[count - 1] = products[half];
  return has_inverses;
}

// Uses Karatsuba's method, like field/fq2.cpp.
void ArrayArithmetic<Fq2>::multiply(Array& out, const Array& a, const Array& b, std::size_t count) {
  kernels_.multiply(low_.data(), a.c0.data(), b.c0.data(), count);
  kernels_.multiply(high_.data(), a.c1.data(), b.c1.data(), count);
  kernels_.add(sum_.data(), a.c0.data(), a.c1.data(), count);
  kernels_.add(out.c1.data(), b.c0.data(), b.c1.data(), count);
  kernels_.multiply(out.c1.data(), out.c1.data(), sum_.data(), count);
  kernels_.subtract(out.c1.data(), out.c1.data(), low_.data(), count);
  kernels_.subtract(out.c1.data(), out.c1.data(), high_.data(), count);
  kernels_.subtract(out.c0.data(), low_.data(), high_.data(), count);
}

void ArrayArithmetic<Fq2>::square(Array& out, const Array& a, std::size_t count) {
  kernels_.add(sum_.data(), a.c0.data(), a.c1.data(), count);
  kernels_.subtract(low_.data(), a.c0.data(), a.c1.data(), count);
  kernels_.multiply(high_.data(), a.c0.data(), a.c1.data(), count);
  kernels_.multiply(out.c0.data(), sum_.data(), low_.data(), count);
  kernels_.add(out.c1.data(), high_.data(), high_.data(), count);
}

// The inverse is conjugate / norm. Inverting only the norms, in Fq, takes 7 multiplications, not 9.
bool ArrayArithmetic<Fq2>::invert(Array& values, std::size_t count, bool are_secret) {
  kernels_.square(low_.data(), values.c0.data(), count);
  kernels_.square(high_.data(), values.c1.data(), count);
  kernels_.add(low_.data(), low_.data(), high_.data(), count);
  const bool has_inverses = base_.invert(low_, count, are_secret);
  kernels_.multiply(values.c0.data(), values.c0.data(), low_.data(), count);
  kernels_.multiply(values.c1.data(), values.c1.data(), low_.data(), count);
  std::fill_n(high_.begin(), count, Fq::zero());
  kernels_.subtract(values.c1.data(), high_.data(), values.c1.data(), count);
  return has_inverses;
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
