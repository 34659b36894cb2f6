#include "prover/math/field/secrets.h"
#include "prover/math/points/array_arithmetic.h"
#include "prover/math/points/batch_adder.h"

// This file implements BatchAdder with field arithmetic on arrays, for backends without vectors.
namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

template <class Params>
class ArrayAdder final : public BatchAdder<Params> {
 public:
  using Affine = AffinePoint<Params>;
  using Coordinate = typename Params::Coordinate;

  ArrayAdder(const Kernels& kernels, std::size_t capacity)
      : math_(kernels, capacity),
        out_(capacity),
        x_(Math::make(capacity)),
        y_(Math::make(capacity)),
        x_other_(Math::make(capacity)),
        rise_(Math::make(capacity)),
        run_(Math::make(capacity)) {}

  bool add(const Additions<Affine>& batch) override {
    count_ = 0;
    settled_.clear();
    if (batch.are_secret) return add_secrets(batch);
    for (std::size_t i = 0; i < batch.count; ++i) {
      if (i + kAhead < batch.count) {
        prefetch(*batch.a[i + kAhead]);
        prefetch(*batch.b[i + kAhead]);
      }
      const std::uint8_t negate = batch.negate[i];
      const Affine& a = *batch.a[i];
      const Affine& b = *batch.b[i];
      enqueue(batch.out[i], {a.x, negated_if((negate & kNegateA) != 0, a.y)},
              {b.x, negated_if((negate & kNegateB) != 0, b.y)});
    }
    if (count_ > 0) math_.invert(run_, count_);
    finish();
    return true;
  }

 private:
  using Math = ArrayArithmetic<Coordinate>;
  using Array = typename Math::Array;

  // A sum that needs no slope, because it is infinity or one of the two points.
  struct Settled {
    Affine* out;
    Affine sum;
  };

  // The points of a batch are scattered in memory, so they are requested this many additions early.
  static constexpr std::size_t kAhead = 4;
  static void prefetch(const Affine& point) {
    __builtin_prefetch(&point.x);
    __builtin_prefetch(&point.y);
  }

  bool add_secrets(const Additions<Affine>& batch) {
    for (std::size_t i = 0; i < batch.count; ++i) {
      const Affine &a = *batch.a[i], &b = *batch.b[i];
      if (&a == &b) {
        push_tangent(batch.out[i], a);
        continue;
      }
      const Coordinate y_a = negated_if((batch.negate[i] & kNegateA) != 0, a.y);
      const Coordinate y_b = negated_if((batch.negate[i] & kNegateB) != 0, b.y);
      push(batch.out[i], {a.x, y_a}, b.x, y_b - y_a, b.x - a.x);
    }
    const bool has_inverses = math_.invert(run_, count_, /*are_secret=*/true);
    finish();
    return has_inverses;
  }

  void enqueue(Affine* out, const Affine& a, const Affine& b) {
    const Coordinate run = b.x - a.x;
    if (run.is_zero() || a.is_infinity() || b.is_infinity()) [[unlikely]] {
      if (!settle(out, a, b)) push_tangent(out, a);
    } else {
      push(out, a, b.x, b.y - a.y, run);
    }
  }

  void push_tangent(Affine* out, const Affine& a) {
    const Coordinate square = a.x.squared();
    push(out, a, a.x, square.doubled() + square, a.y.doubled());
  }

  [[gnu::always_inline]] void push(Affine* out, const Affine& a, const Coordinate& x_other,
                                   const Coordinate& rise, const Coordinate& run) {
    const std::size_t i = count_++;
    out_[i] = out;
    Math::set(x_, i, a.x);
    Math::set(y_, i, a.y);
    Math::set(x_other_, i, x_other);
    Math::set(rise_, i, rise);
    Math::set(run_, i, run);
  }

  // Records a sum that needs no slope. Returns false instead if a == b, which needs the tangent.
  // REQUIRES: a.x == b.x, or one of the points is infinity.
  bool settle(Affine* out, const Affine& a, const Affine& b) {
    if (a.is_infinity() || b.is_infinity()) {
      settled_.push_back({out, a.is_infinity() ? b : a});
    } else if (a.y != b.y) {
      settled_.push_back({out, Affine::infinity()});
    } else {
      return false;
    }
    return true;
  }

  // Computes slope = rise / run, x3 = slope^2 - x - x_other, and y3 = slope (x - x3) - y.
  // REQUIRES: run_ has been inverted.
  void finish() {
    if (count_ > 0) {
      math_.multiply(rise_, rise_, run_, count_);
      math_.square(run_, rise_, count_);
      math_.subtract(run_, run_, x_, count_);
      math_.subtract(run_, run_, x_other_, count_);
      math_.subtract(x_, x_, run_, count_);
      math_.multiply(x_, x_, rise_, count_);
      math_.subtract(y_, x_, y_, count_);
    }
    for (std::size_t i = 0; i < count_; ++i) *out_[i] = {Math::get(run_, i), Math::get(y_, i)};
    for (const Settled& settled : settled_) *settled.out = settled.sum;
  }

  Math math_;
  std::size_t count_ = 0;
  std::vector<Affine*> out_;
  Array x_, y_, x_other_, rise_, run_;
  std::vector<Settled> settled_;
};

}  // namespace

template <class Params>
std::unique_ptr<BatchAdder<Params>> make_array_adder(const Kernels& kernels, std::size_t capacity) {
  return std::make_unique<ArrayAdder<Params>>(kernels, capacity);
}

template std::unique_ptr<BatchAdder<G1Params>> make_array_adder(const Kernels&, std::size_t);
template std::unique_ptr<BatchAdder<G2Params>> make_array_adder(const Kernels&, std::size_t);

}  // namespace zkp::prover::math::inline ZKP_CURVE
