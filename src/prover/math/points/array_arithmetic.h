#pragma once

#include <vector>

#include "prover/math/kernels/tables.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Does arithmetic on arrays of coordinates (Fq for G1, Fq2 for G2) with the backend's Fq kernels.
// Functions work on the first `count` elements; `out` may be an input. It is not thread-safe.
template <class Coordinate>
class ArrayArithmetic;

template <>
class ArrayArithmetic<Fq> {
 public:
  using Array = std::vector<Fq>;

  // REQUIRES: `kernels` outlives this object.
  ArrayArithmetic(const Kernels& kernels, std::size_t capacity)
      : kernels_(kernels_for<Fq>(kernels)), scratch_(2 * capacity) {}

  static Array make(std::size_t capacity) { return Array(capacity); }
  static Fq get(const Array& column, std::size_t i) { return column[i]; }
  static void set(Array& column, std::size_t i, const Fq& value) { column[i] = value; }

  void subtract(Array& out, const Array& a, const Array& b, std::size_t count) const {
    kernels_.subtract(out.data(), a.data(), b.data(), count);
  }
  void multiply(Array& out, const Array& a, const Array& b, std::size_t count) const {
    kernels_.multiply(out.data(), a.data(), b.data(), count);
  }
  void square(Array& out, const Array& a, std::size_t count) const {
    kernels_.square(out.data(), a.data(), count);
  }
  // Inverts all elements, with one inversion in total and three multiplications per element.
  // Secret elements take constant time. If one of them is 0, it returns false, and the others may
  // become 0 too. REQUIRES: no element is 0, unless they are secret.
  bool invert(Array& values, std::size_t count, bool are_secret = false) {
    return invert_halves(values.data(), count, scratch_.data(), are_secret);
  }

 private:
  bool invert_halves(Fq* values, std::size_t count, Fq* scratch, bool are_secret) const;

  const kernels::FieldKernels<Fq>& kernels_;
  Array scratch_;
};

template <>
class ArrayArithmetic<Fq2> {
 public:
  struct Array {
    std::vector<Fq> c0, c1;
  };

  ArrayArithmetic(const Kernels& kernels, std::size_t capacity)
      : kernels_(kernels_for<Fq>(kernels)),
        base_(kernels, capacity),
        low_(capacity),
        high_(capacity),
        sum_(capacity) {}

  static Array make(std::size_t capacity) {
    return {std::vector<Fq>(capacity), std::vector<Fq>(capacity)};
  }
  static Fq2 get(const Array& column, std::size_t i) { return {column.c0[i], column.c1[i]}; }
  static void set(Array& column, std::size_t i, const Fq2& value) {
    column.c0[i] = value.c0;
    column.c1[i] = value.c1;
  }

  void subtract(Array& out, const Array& a, const Array& b, std::size_t count) const {
    base_.subtract(out.c0, a.c0, b.c0, count);
    base_.subtract(out.c1, a.c1, b.c1, count);
  }
  void multiply(Array& out, const Array& a, const Array& b, std::size_t count);
  void square(Array& out, const Array& a, std::size_t count);
  bool invert(Array& values, std::size_t count, bool are_secret = false);

 private:
  const kernels::FieldKernels<Fq>& kernels_;
  ArrayArithmetic<Fq> base_;
  std::vector<Fq> low_, high_, sum_;
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
