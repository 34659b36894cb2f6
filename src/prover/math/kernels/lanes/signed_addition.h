#pragma once

#include "prover/math/kernels/lanes/signed_curve_check.h"
#include "prover/math/kernels/lanes/signed_group.h"

// This header implements AdditionKernel with signed limbs, for the FMA of x86. Like Adder, it uses
// Montgomery's trick. Each pass over the batch is a loop of its own, small enough for the CPU's
// cache of decoded instructions.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

[[gnu::noinline]] Small small_product(const Small& a, const Small& b) {
  return multiple<1>(computed(a * b));
}

// Holds for each lane the product of some lanes, with and without its own value.
struct LaneProducts {
  Small with_own, without_own;

  // Multiplies both by with_own of lane (i + Places) % kLanes, and repeats that with Places / 2.
  template <int Places>
  ZKP_LANES void take_others() {
    const Small other{limbwise([&](std::size_t i) { return rotated<Places>(with_own.limb[i]); })};
    without_own = 2 * Places == kLanes ? other : small_product(without_own, other);
    with_own = small_product(with_own, other);
    if constexpr (Places > 1) take_others<Places / 2>();
  }
};

// Inverts the product of all lanes, and multiplies that by the other lanes.
[[gnu::noinline]] Small inverse_of_lanes(const Small& lanes, Invert invert, bool& has_inverse) {
  LaneProducts products{.with_own = lanes};
  products.take_others<kLanes / 2>();
  // invert() turns v into (kExcess S)^2 / v, but the inverse for these products is S^2 / v.
  Vector word[kWords];
  to_canonical_words(digits_of(multiple<kExcess * kExcess>(products.with_own)), word, ~Mask{});
  std::uint64_t element[kWords];
  for (std::size_t i = 0; i < kWords; ++i) element[i] = first_lane(word[i]);
  has_inverse = invert(element);
  for (std::size_t i = 0; i < kWords; ++i) word[i] = broadcast(element[i]);
  return small_product(balanced(digits_of(word)), products.without_own);
}

template <std::size_t Degree>
class SignedAdder {
 public:
  using Group = SignedGroup<Degree>;
  using Point = typename Group::Point;

  static std::size_t scratch_bytes(std::size_t count) {
    return (1 + (count + kLanes - 1) / kLanes) * sizeof(Group);
  }

  static bool add_batch(const Additions<Point>& batch, void* scratch, Invert invert) {
    if (batch.count == 0) return true;
    const ArithmeticMode mode(kToNearest);
    Padded<Point> rest(group_of(batch, batch.count / kLanes), batch.are_secret);
    const SignedAdder adder(static_cast<Group*>(scratch), (batch.count + kLanes - 1) / kLanes,
                            secret_lanes(batch));
    if (adder.load(batch, rest)) adder.compute_tangents();
    if constexpr (Degree == 2) adder.multiply_norms();
    const bool has_inverses = adder.invert_divisors(invert);
    adder.compute_slopes_and_x();
    adder.compute_y([&](const Group& group, std::size_t c, const Limbs& y)
                        ZKP_INLINED { group.store(c, y, adder.secret_); });
    return has_inverses;
  }

  static bool accumulate(const Additions<Point>& batch, RunningSums running, void* scratch,
                         Invert invert) {
    const ArithmeticMode mode(kToNearest);
    Padded<Point> rest(group_of(batch, batch.count / kLanes), true);
    const SignedAdder adder(static_cast<Group*>(scratch), (batch.count + kLanes - 1) / kLanes, {});
    if (!running.continues && !adder.load_running(batch, rest)) return false;
    const bool are_finite = adder.load_addends(batch, rest);
    if constexpr (Degree == 2) adder.multiply_norms();
    if (!are_finite || !adder.invert_divisors(invert)) {
      if (running.continues) adder.store_running(0);
      return false;
    }
    adder.compute_slopes_and_x();
    adder.compute_y([may_skip = running.may_skip](Group& group, std::size_t c, const Limbs& y)
                        ZKP_INLINED { group.keep(c, y, may_skip); });
    if (running.kept < batch.count) adder.store_running(running.kept / kLanes);
    return true;
  }

 private:
  // A result is multiplied by a constant in this step of the next product.
  static constexpr std::size_t kMiddleStep = 2;

  // Each turn of a loop finishes the work of the previous turn. The first group of the scratch
  // memory takes that role for the first turn.
  SignedAdder(Group* scratch, std::size_t groups, Mask secret)
      : begin_(scratch + 1), end_(begin_ + groups), secret_(secret) {}

  ZKP_LANES Group* clear_first_group(Point& nowhere) const {
    Group* const group = begin_ - 1;
    __builtin_memset(static_cast<void*>(group), 0, sizeof(Group));
    group->divisor() = small_constant(1);  // Any value but 0 will do, for both.
    group->product_before = {small_constant(1)};
    for (Point*& out : group->out) out = &nowhere;
    return group;
  }

  // Loads the points, and in G1 multiplies the divisors. Returns whether any lane has a tangent.
  [[gnu::noinline]] bool load(const Additions<Point> batch, Padded<Point>& rest) const {
    Group* group = clear_first_group(rest.nowhere);
    Mask tangents;
    for (std::size_t i = 0; ++group != end_; ++i) {
      prefetch(batch, i);
      group->load(i < batch.count / kLanes ? group_of(batch, i) : rest.additions(), &rest.nowhere,
                  secret_);
      tangents = tangents | group->tangents;
      if constexpr (Degree == 1) {
        group->product_before = computed(group[-1].divisor() * group[-1].product_before);
      }
    }
    return tangents.any();
  }

  // These two do the same for running sums, and return false if a point may be infinite.
  [[gnu::noinline]] bool load_running(const Additions<Point>& batch, Padded<Point>& rest) const {
    Mask doubtful;
    for_groups(batch, rest, batch.a, [&](std::size_t i, const Additions<Point>& at) ZKP_INLINED {
      doubtful = doubtful | begin_[i].load_running(at.a);
    });
    return !doubtful.any();
  }
  [[gnu::noinline]] bool load_addends(const Additions<Point>& batch, Padded<Point>& rest) const {
    Group* group = clear_first_group(rest.nowhere);
    Mask doubtful;
    for_groups(batch, rest, batch.b,
               [&](std::size_t /*i*/, const Additions<Point>& at) ZKP_INLINED {
                 doubtful = doubtful | (++group)->load_addends(at);
                 if constexpr (Degree == 1) {
                   group->product_before = computed(group[-1].divisor() * group[-1].product_before);
                 }
               });
    return !doubtful.any();
  }
  [[gnu::noinline]] void store_running(std::size_t first_group) const {
    for (const Group* group = begin_ + first_group; group != end_; ++group) group->store_running();
  }

  // Computes and multiplies the divisors of G2.
  [[gnu::noinline]] void multiply_norms() const {
    Balanced<kMedium> norm;
    Pipeline pipeline(norm);
    for (Group *group = begin_, *const end = end_; group != end; ++group) {
      pipeline.compute(norm, Sum{squared(group->part[0].run), 1, squared(group->part[1].run)});
      pipeline.compute(group->product_before, group[-1].norm * group[-1].product_before,
                       [&](std::size_t step) ZKP_INLINED {
                         if (step == kMiddleStep) group->norm = multiple<1>(norm);
                       });
    }
    pipeline.finish();
  }

  // Derives the inverse of each divisor from the inverse of their product, in reverse order.
  // Returns false if a divisor is 0.
  [[gnu::noinline]] bool invert_divisors(Invert invert) const {
    Group* group = end_ - 1;
    const Small whole = small_product(group->divisor(), multiple<1>(group->product_before));
    bool has_inverse = false;
    Balanced<kChain> inverses[2] = {{inverse_of_lanes(whole, invert, has_inverse)}};
    Pipeline pipeline(inverses[1]);
    for (std::size_t now = 0; group >= begin_; --group, now ^= 1) {
      pipeline.compute(inverses[now ^ 1], group->divisor() * inverses[now]);
      pipeline.compute(group->inverse, group->product_before * inverses[now]);
    }
    pipeline.finish();
    return has_inverse;
  }

  // Runs a pass with one product for each part. multiply(group, c, compute) passes its formula to
  // compute(). During the next product, follow(group, c, result, step) takes the steps 0 to kTop.
  template <unsigned Bound, bool OnlyTangents = false, class Multiply, class Follow>
  ZKP_LANES void run_pass(const Multiply& multiply, const Follow& follow) const {
    Balanced<Bound> result;
    Pipeline pipeline(result);
    Group* previous = begin_ - 1;
    for (Group *group = begin_, *const end = end_; group != end; ++group) {
      if (OnlyTangents && !group->tangents.any()) continue;
      ZKP_UNROLL
      for (std::size_t c = 0; c < Degree; ++c) {
        multiply(*group, c, [&](const auto& formula) ZKP_INLINED {
          pipeline.compute(result, formula, [&](std::size_t step) ZKP_INLINED {
            follow(*previous, Degree - 1 - c, result, step);
          });
        });
        previous = group;
      }
    }
    pipeline.finish();
    ZKP_UNROLL
    for (std::size_t step = 0; step < kLimbs; ++step) follow(*previous, Degree - 1, result, step);
  }

  // These functions give run_pass() coefficient c of a square and of a product in Fq2, where
  // u^2 = -1. With the sign -1, the product is that with the conjugate of b.
  ZKP_LANES static void square(const Coefficient (&part)[2], Small Coefficient::* a, std::size_t c,
                               const auto& compute) {
    if (c == 0) return compute(Sum{squared(part[0].*a), -1, squared(part[1].*a)});
    compute(Twice{part[0].*a * part[1].*a});
  }
  ZKP_LANES static Sum<false> product(const Coefficient (&part)[2], Small Coefficient::* a,
                                      Small Coefficient::* b, std::size_t c, double sign = 1) {
    return {part[c].*a * part[0].*b, c == 0 ? -sign : sign, part[1 - c].*a * part[1].*b};
  }

  [[gnu::noinline]] void compute_tangents() const {
    run_pass<kMedium, true>(
        [](const Group& group, std::size_t c, const auto& compute) ZKP_INLINED {
          if constexpr (Degree == 1) compute(squared(group.part[c].tangent_x));
          if constexpr (Degree == 2) square(group.part, &Coefficient::tangent_x, c, compute);
        },
        [](Group& group, std::size_t c, const auto& result, std::size_t step) ZKP_INLINED {
          Small& rise = group.part[c].rise;
          if (step == kMiddleStep) rise = selected(group.tangents, multiple<3>(result), rise);
        });
  }

  // In Fq2, rise / run = rise * conjugate(run) / norm.
  [[gnu::noinline]] void compute_numerators() const {
    run_pass<kMedium>(
        [](const Group& group, std::size_t c, const auto& compute) ZKP_INLINED {
          compute(product(group.part, &Coefficient::rise, &Coefficient::run, c, -1));
        },
        [](Group& group, std::size_t c, const auto& result, std::size_t step) ZKP_INLINED {
          if (step == 0) group.part[c].numerator = result;
        });
  }

  [[gnu::noinline]] void compute_slopes() const {
    run_pass<Degree == 1 ? kMedium : reduced_bound(kMedium * kInverted)>(
        [](const Group& group, std::size_t c, const auto& compute) ZKP_INLINED {
          if constexpr (Degree == 1) compute(group.part[c].rise * group.inverse);
          if constexpr (Degree == 2) compute(group.part[c].numerator * group.inverse);
        },
        [](Group& group, std::size_t c, const auto& result, std::size_t step) ZKP_INLINED {
          if constexpr (Degree == 1) {
            if (step == 0) group.part[c].slope = result;
          } else {
            if (step == kMiddleStep) group.part[c].small_slope = multiple<1>(result);
          }
        });
  }

  [[gnu::noinline]] void compute_x() const {
    run_pass<kSquared>(
        [](const Group& group, std::size_t c, const auto& compute) ZKP_INLINED {
          if constexpr (Degree == 1) compute(squared(group.part[c].slope));
          if constexpr (Degree == 2) square(group.part, &Coefficient::small_slope, c, compute);
        },
        [](Group& group, std::size_t c, const auto& result, std::size_t step)
            ZKP_INLINED { group.part[c].compute_x(step, result); });
  }

  ZKP_LANES void compute_slopes_and_x() const {
    if constexpr (Degree == 2) compute_numerators();
    compute_slopes();
    compute_x();
  }

  // Calls finish(group, c, y) with the digits of each coefficient c of y.
  template <class Finish>
  [[gnu::noinline]] void compute_y(const Finish finish) const {
    Limbs y;
    run_pass<kMedium>(
        [](const Group& group, std::size_t c, const auto& compute) ZKP_INLINED {
          const auto& part = group.part;
          if constexpr (Degree == 1) compute(part[c].to_sum * part[c].slope);
          if constexpr (Degree == 2)
            compute(product(part, &Coefficient::to_sum, &Coefficient::small_slope, c));
        },
        [&](Group& group, std::size_t c, const auto& result, std::size_t step) ZKP_INLINED {
          group.part[c].compute_y(step, result, group.sign, y);
          if (step == kTop) finish(group, c, y);
        });
  }

  Group *begin_, *end_;
  Mask secret_;
};

template <std::size_t Degree>
constexpr AdditionKernel<Degree * kWords> kSignedAdditionKernel = {
    SignedAdder<Degree>::scratch_bytes, SignedAdder<Degree>::add_batch,
    SignedAdder<Degree>::accumulate, SignedCurveCheck<Degree>::holds};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
