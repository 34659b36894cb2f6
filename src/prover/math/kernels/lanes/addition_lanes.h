#pragma once

#include "prover/math/kernels/lanes/addition_groups.h"
#include "prover/math/kernels/lanes/fq2_lanes.h"

// This header implements AdditionKernel with one addition in each lane. Like lanes.h, it may only
// be included by files that are compiled for one vector instruction set.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// Two elements of Fq are transposed at once.
using WordsOfTwo = Vector[2 * kFqWords];

ZKP_LANES FqLanes<1> half_of(const WordsOfTwo& word, std::size_t half) {
  Vector part[kFqWords];
  for (std::size_t k = 0; k < kFqWords; ++k) part[k] = word[kFqWords * half + k];
  return from_words<Fq>(part);
}
ZKP_LANES void set_half(const FqLanes<1>& value, std::size_t half, WordsOfTwo& word) {
  Vector part[kFqWords];
  to_words(value, part);
  for (std::size_t k = 0; k < kFqWords; ++k) word[kFqWords * half + k] = part[k];
}

// The lanes represent the coordinates divided by d^2, where d = 2^kHalfSlack (see lanes.h).
constexpr unsigned kHalfSlack = Fq::kSlack / 2;

// Upper bounds in multiples of p: for a product of two values below 3 p, and for a slope.
constexpr unsigned kProduct = kReduced<Fq, 9>;
constexpr unsigned kSlope = kProduct + 1;

// Multiplies out of line. For rare uses, a call costs less than compiling another inlined copy
// costs a WebAssembly engine.
[[gnu::noinline]] FqFactor<kProduct> rare_product(const FqFactor<kProduct>& a,
                                                  const FqFactor<kProduct>& b) {
  return factor_of(product(a, b));
}

// G1Group and G2Group provide the arithmetic of coordinates in Fq and Fq2. A slope rise / run is
// computed as quotient(rise, run, 1 / divisor(run)), where the divisor is always in Fq. Operand is
// the form in which coordinates are multiplied.
struct G1Group {
  using Point = PointWords<kFqWords>;
  template <unsigned Bound>
  using Coordinate = FqLanes<Bound>;
  template <unsigned Bound>
  using Uncarried = FqUncarried<Bound>;
  template <unsigned Bound>
  using Factor = FqFactor<Bound>;
  template <unsigned Bound>
  using Operand = FqFactor<Bound>;
  template <unsigned Bound>
  ZKP_LANES static Operand<Bound> operand_of(const Uncarried<Bound>& value) {
    return factor_of(value);
  }

  ZKP_LANES static void load(const Point* const* points, Coordinate<1>& x, Coordinate<1>& y) {
    WordsOfTwo word;
    gather(points, 0, word);
    x = half_of(word, 0);
    y = half_of(word, 1);
  }
  ZKP_LANES static void store(const Coordinate<1>& x, const Coordinate<1>& y,
                              Point* const* points) {
    WordsOfTwo word;
    set_half(x, 0, word);
    set_half(y, 1, word);
    scatter(word, 0, points);
  }
  ZKP_LANES static Mask equal(const Coordinate<1>& a, const Coordinate<1>& b) {
    return kernels::equal(a, b);
  }
  ZKP_LANES static Mask is_zero(const Coordinate<1>& a) { return kernels::is_zero(a); }
  ZKP_LANES static Coordinate<1> zero() { return nothing(); }
  ZKP_LANES static Coordinate<2> one() { return kernels::one(); }
  struct Divisor {
    ZKP_LANES static Factor<2> of(const Factor<2>& run) { return run; }
  };
  ZKP_LANES static Divisor divisor(const Factor<2>& /*run*/) { return {}; }
  using Slope = Operand<kSlope>;
  ZKP_LANES static Slope quotient(const Slope& rise, const Factor<2>& /*run*/,
                                  const FqFactor<kProduct>& inverse) {
    return factor_of(product(rise, inverse));
  }
};

struct G2Group {
  using Point = PointWords<kFq2Words>;
  template <unsigned Bound>
  using Coordinate = Fq2Lanes<Bound>;
  template <unsigned Bound>
  using Uncarried = Fq2Uncarried<Bound>;
  template <unsigned Bound>
  using Factor = Fq2Factor<Bound>;
  template <unsigned Bound>
  using Operand = Fq2Lanes<Bound>;
  template <unsigned Bound>
  ZKP_LANES static Operand<Bound> operand_of(const Uncarried<Bound>& value) {
    return carried(value);
  }

  ZKP_LANES static void load(const Point* const* points, Coordinate<1>& x, Coordinate<1>& y) {
    WordsOfTwo word;
    gather(points, 0, word);
    x = {half_of(word, 0), half_of(word, 1)};
    gather(points, kFq2Words, word);
    y = {half_of(word, 0), half_of(word, 1)};
  }
  ZKP_LANES static void store(const Coordinate<1>& x, const Coordinate<1>& y,
                              Point* const* points) {
    WordsOfTwo word;
    set_half(x.c0, 0, word);
    set_half(x.c1, 1, word);
    scatter(word, 0, points);
    set_half(y.c0, 0, word);
    set_half(y.c1, 1, word);
    scatter(word, kFq2Words, points);
  }
  ZKP_LANES static Mask equal(const Coordinate<1>& a, const Coordinate<1>& b) {
    return kernels::equal(a.c0, b.c0) & kernels::equal(a.c1, b.c1);
  }
  ZKP_LANES static Mask is_zero(const Coordinate<1>& a) {
    return kernels::is_zero(a.c0) & kernels::is_zero(a.c1);
  }
  ZKP_LANES static Coordinate<1> zero() { return {nothing(), nothing()}; }
  ZKP_LANES static Coordinate<2> one() { return {kernels::one(), nothing()}; }
  // The divisor is the norm, because 1 / run = conjugate(run) / norm(run).
  struct Divisor {
    FqFactor<kProduct> norm;
    ZKP_LANES FqFactor<kProduct> of(const Factor<2>& /*run*/) const { return norm; }
  };
  ZKP_LANES static Divisor divisor(const Factor<2>& run) {
    return {factor_of(
        reduced<Fq, kProduct>(add(wide_square<Fq, 2>(run.c0), wide_square<Fq, 2>(run.c1))))};
  }
  using Slope = Operand<kSlope>;
  ZKP_LANES static Slope quotient(const Slope& rise, const Factor<2>& run,
                                  const FqFactor<kProduct>& inverse) {
    const FqLanes<kProduct> c0 = carried(product(run.c0, inverse));
    const FqLanes<kProduct + 1> minus_c1 = carried(difference(nothing(), product(run.c1, inverse)));
    return carried(product(rise, Fq2Lanes<kProduct + 1>{c0, minus_c1}));
  }
};

// Holds one addition per lane between the two passes over the batch. The factor
// 1 / d^2 of the coordinates cancels in the slope rise / run.
template <class Group>
struct alignas(64) Work {
  template <unsigned Bound>
  using Coordinate = typename Group::template Coordinate<Bound>;
  template <unsigned Bound>
  using Uncarried = typename Group::template Uncarried<Bound>;

  typename Group::template Factor<2> run;
  [[no_unique_address]] typename Group::Divisor divisor;
  // The product of the earlier divisors. The second pass replaces it by 1 / (d * this divisor).
  FqFactor<kProduct> product_before;
  typename Group::Slope rise;  // The second pass replaces this by slope / d.
  Uncarried<2> x_sum;
  Coordinate<1> x_a;
  Uncarried<1> y_a;
  Coordinate<1> running_y;  // A running sum is x_a and this.
  // These masks mark the lanes whose sum is infinity, a or b. to_infinity takes priority.
  Mask to_infinity, to_a, to_b;
};

template <class Group>
struct Adder {
  using Point = typename Group::Point;
  template <unsigned Bound>
  using Coordinate = typename Group::template Coordinate<Bound>;

  static std::size_t scratch_bytes(std::size_t count) {
    return (count + kLanes - 1) / kLanes * sizeof(Work<Group>);
  }

  // Uses Montgomery's trick: the first pass multiplies all divisors, and the second pass, in
  // reverse order, derives the inverse of each divisor from the inverse of the product.
  static bool add_batch(const Additions<Point>& batch, void* scratch, Invert invert) {
    const ArithmeticMode mode;
    auto* const works = static_cast<Work<Group>*>(scratch);
    const std::size_t full = batch.count / kLanes;
    Padded<Point> rest(group_of(batch, full), batch.are_secret);
    const Mask secret = secret_lanes(batch);
    FqFactor<kProduct> product = one();
    for (std::size_t i = 0; i < full; ++i) {
      prefetch(batch, i);
      prepare(group_of(batch, i), works[i], product, secret);
    }
    if (full * kLanes < batch.count) prepare(rest.additions(), works[full], product, secret);
    bool has_inverse = false;
    FqFactor<kProduct> inverse = inverse_over_d(product, invert, has_inverse);
    if (full * kLanes < batch.count) finish(rest.additions(), 1, &works[full], inverse, secret);
    for (std::size_t left = full; left > 0;) {
      const std::size_t count = left < kBlock ? left : kBlock;
      left -= count;
      finish(group_of(batch, left), count, &works[left], inverse, secret);
    }
    return has_inverse;
  }

  static bool accumulate(const Additions<Point>& batch, RunningSums running, void* scratch,
                         Invert invert) {
    const ArithmeticMode mode;
    auto* const works = static_cast<Work<Group>*>(scratch);
    const std::size_t full = batch.count / kLanes, groups = (batch.count + kLanes - 1) / kLanes;
    Padded<Point> rest(group_of(batch, full), true);
    Mask infinite;
    if (!running.continues) {
      for_groups(batch, rest, batch.a, [&](std::size_t i, const Additions<Point>& at) ZKP_INLINED {
        Group::load(at.a, works[i].x_a, works[i].running_y);
        infinite = infinite | Group::is_zero(works[i].running_y);
      });
    }
    FqFactor<kProduct> product = one();
    for_groups(batch, rest, batch.b, [&](std::size_t i, const Additions<Point>& at) ZKP_INLINED {
      Coordinate<1> x_b, y_b;
      Group::load(at.b, x_b, y_b);
      infinite = infinite | Group::is_zero(y_b);
      set_chords(at, works[i].x_a, works[i].running_y, x_b, y_b, works[i]);
      works[i].to_a = bits_of(at.negate, kSkipB);
      multiply_divisors(works[i], product);
    });
    const auto store_from = [&](std::size_t first) {
      for (std::size_t i = first; i < groups; ++i)
        Group::store(works[i].x_a, works[i].running_y,
                     i < full ? batch.out + i * kLanes : rest.out);
    };
    bool has_inverse = false;
    FqFactor<kProduct> inverse = inverse_over_d(product, invert, has_inverse);
    if (infinite.any() || !has_inverse) {
      if (running.continues) store_from(0);
      return false;
    }
    for (std::size_t left = groups; left > 0;) {
      const std::size_t count = left < kBlock ? left : kBlock;
      left -= count;
      keep_sums(count, &works[left], inverse, running.may_skip);
    }
    if (running.kept < batch.count) store_from(running.kept / kLanes);
    return true;
  }

 private:
  // The second pass takes this many groups of kLanes additions at once, which fit the L1 cache.
  static constexpr std::size_t kBlock = kLanes == 8 ? 4 : 64 / kFqWords;

  [[gnu::noinline]] static void prepare(const Additions<Point>& at, Work<Group>& work,
                                        FqFactor<kProduct>& product_before, const Mask& secret) {
    if (!are_doublings(at) || !set_doublings(at, work, secret)) set_additions(at, work, secret);
    multiply_divisors(work, product_before);
  }
  ZKP_LANES static void multiply_divisors(Work<Group>& work, FqFactor<kProduct>& product_before) {
    work.divisor = Group::divisor(work.run);
    work.product_before = product_before;
    product_before = factor_of(product(product_before, work.divisor.of(work.run)));
  }

  // Sets up `work` for doublings. Does nothing and returns false if any of the points is infinity.
  [[gnu::noinline]] static bool set_doublings(const Additions<Point>& at, Work<Group>& work,
                                              const Mask& secret) {
    Coordinate<1> x, y;
    Group::load(at.a, x, y);
    if ((Group::is_zero(y) & ~secret).any()) return false;
    work.x_a = x;
    work.y_a = negated_where(Mask{}, y);
    work.run = factor_of(sum(y, y));
    work.rise = tangent_rise(x, secret);
    work.x_sum = sum(x, x);
    work.to_infinity = work.to_a = work.to_b = Mask{};
    return true;
  }

  ZKP_LANES static void set_chords(const Additions<Point>& at, const Coordinate<1>& x_a,
                                   const Coordinate<1>& y_a, const Coordinate<1>& x_b,
                                   const Coordinate<1>& y_b, Work<Group>& work) {
    work.y_a = negated_where(bits_of(at.negate, kNegateA), y_a);
    work.run = factor_of(difference(x_b, x_a));
    work.rise =
        Group::operand_of(difference(negated_where(bits_of(at.negate, kNegateB), y_b), work.y_a));
    work.x_sum = sum(x_b, x_a);
  }

  ZKP_LANES static void set_additions(const Additions<Point>& at, Work<Group>& work,
                                      const Mask& secret) {
    Coordinate<1> x_a, y_a, x_b, y_b;
    Group::load(at.a, x_a, y_a);
    Group::load(at.b, x_b, y_b);
    const Mask infinite_a = Group::is_zero(y_a);  // Only infinity has y = 0: no point has order 2.
    const Mask infinite_b = Group::is_zero(y_b);
    const Mask same_x = Group::equal(x_a, x_b);
    work.x_a = x_a;
    set_chords(at, x_a, y_a, x_b, y_b, work);
    work.to_infinity = work.to_a = work.to_b = Mask{};
    if (((same_x | infinite_a | infinite_b) & ~secret).any()) [[unlikely]] {
      set_special(at, same_x, infinite_a, infinite_b, work);
    }
  }

  // Gives equal points the slope of the tangent, and sets run = 1 in lanes that need no slope.
  [[gnu::noinline]] static void set_special(const Additions<Point>& at, Mask same_x,
                                            Mask infinite_a, Mask infinite_b, Work<Group>& work) {
    const Mask finite = ~(infinite_a | infinite_b);
    const Mask same_y =
        Group::equal(signed_y(at.a, at.negate, kNegateA), signed_y(at.b, at.negate, kNegateB));
    const Mask doubled = finite & same_x & same_y;
    work.to_infinity = (infinite_a & infinite_b) | (finite & same_x & ~same_y);
    work.to_a = infinite_b;
    work.to_b = infinite_a;
    if (doubled.any()) set_tangents(at, doubled, work);
    const typename Group::template Factor<2> one = Group::one();
    work.run = selected(finite & ~work.to_infinity, work.run, one);
  }

  // Returns the numerator of the slope 3 x^2 / (2 y). Since the lanes represent x / d^2 and
  // y / d^2, the numerator is 3 * (d * x / d^2)^2.
  ZKP_LANES static typename Group::Slope tangent_rise(const Coordinate<1>& x, Mask secret = {}) {
    const Coordinate<1> squared = canonical(square(carried(shifted<kHalfSlack>(x))), secret);
    return Coordinate<kSlope>(carried(sum(sum(squared, squared), squared)));
  }

  [[gnu::noinline]] static void set_tangents(const Additions<Point>& at, Mask doubled,
                                             Work<Group>& work) {
    work.rise = selected(doubled, tangent_rise(work.x_a), work.rise);
    const Coordinate<1> y = signed_y(at.a, at.negate, kNegateA);
    work.run = selected(doubled, factor_of(sum(y, y)), work.run);
  }

  ZKP_LANES static Coordinate<1> signed_y(const Point* const* points, const std::uint8_t* negate,
                                          std::uint8_t bit) {
    Coordinate<1> x, y;
    Group::load(points, x, y);
    // One coefficient of y in G2 can be 0, whose negation is p and must be reduced.
    const Coordinate<2> at_most_p = carried(negated_where(bits_of(negate, bit), y));
    return canonical(at_most_p);
  }

  // Runs the second pass. With s = slope / d and all coordinates divided by d^2, the sum is
  //   x = s^2 - x_a - x_b, y = d s (x_a - x) - y_a
  // Each step has its own loop, whose independent multiplications hide each other's latency.
  [[gnu::noinline]] static void compute_x(std::size_t count, Work<Group>* works,
                                          FqFactor<kProduct>& inverse, Mask secret,
                                          Coordinate<1> (&sum_x)[kBlock]) {
    for (std::size_t i = count; i-- > 0;) {
      works[i].product_before = factor_of(product(inverse, works[i].product_before));
      inverse = factor_of(product(inverse, works[i].divisor.of(works[i].run)));
    }
    for (std::size_t i = 0; i < count; ++i) {
      const Work<Group>& work = works[i];
      works[i].rise = Group::quotient(work.rise, work.run, work.product_before);
    }
    for (std::size_t i = 0; i < count; ++i) {
      sum_x[i] = canonical(difference(square(works[i].rise), works[i].x_sum), secret);
    }
  }
  ZKP_LANES static Coordinate<1> y_of_sum(const Work<Group>& work, const Coordinate<1>& x,
                                          Mask secret) {
    const auto to_sum = Group::operand_of(shifted<kHalfSlack>(difference(work.x_a, x)));
    return canonical(difference(product(work.rise, to_sum), work.y_a), secret);
  }

  [[gnu::noinline]] static void keep_sums(std::size_t count, Work<Group>* works,
                                          FqFactor<kProduct>& inverse, bool may_skip) {
    Coordinate<1> sum_x[kBlock];
    compute_x(count, works, inverse, {}, sum_x);
    for (std::size_t i = 0; i < count; ++i) {
      Work<Group>& work = works[i];
      const Coordinate<1> y = y_of_sum(work, sum_x[i], {});
      work.x_a = may_skip ? selected(work.to_a, work.x_a, sum_x[i]) : sum_x[i];
      work.running_y = may_skip ? selected(work.to_a, work.running_y, y) : y;
    }
  }

  [[gnu::noinline]] static void finish(const Additions<Point>& at, std::size_t count,
                                       Work<Group>* works, FqFactor<kProduct>& inverse,
                                       const Mask& secret) {
    Coordinate<1> sum_x[kBlock];
    compute_x(count, works, inverse, secret, sum_x);
    for (std::size_t i = 0; i < count; ++i) {
      const Work<Group>& work = works[i];
      Coordinate<1> x = sum_x[i], y = y_of_sum(work, x, secret);
      if ((work.to_infinity | work.to_a | work.to_b).any()) [[unlikely]] {
        take_special(at, i * kLanes, work, x, y);
      }
      Group::store(x, y, at.out + i * kLanes);
    }
  }

  [[gnu::noinline]] static void take_special(const Additions<Point>& at, std::size_t first,
                                             const Work<Group>& work, Coordinate<1>& x,
                                             Coordinate<1>& y) {
    Coordinate<1> x_b, unsigned_y;
    Group::load(at.b + first, x_b, unsigned_y);
    const Coordinate<1> y_a = signed_y(at.a + first, at.negate + first, kNegateA);
    const Coordinate<1> y_b = signed_y(at.b + first, at.negate + first, kNegateB);
    x = selected(work.to_a, work.x_a, selected(work.to_b, x_b, x));
    y = selected(work.to_a, y_a, selected(work.to_b, y_b, y));
    x = selected(work.to_infinity, Group::zero(), x);
    y = selected(work.to_infinity, Group::zero(), y);
  }

  // Returns the inverse of each lane divided by d, using a single scalar inversion. If P is the
  // product of all lanes, the inverse of a lane is 1 / P times the product of the other lanes.
  [[gnu::noinline]] static FqFactor<kProduct> inverse_over_d(const FqFactor<kProduct>& lanes,
                                                             Invert invert, bool& has_inverse) {
    FqFactor<kProduct> all = lanes;
    FqFactor<kProduct> partners = one();
    if constexpr (kLanes > 4) combine<4>(all, partners);
    if constexpr (kLanes > 2) combine<2>(all, partners);
    const FqFactor<kProduct> rotated = kernels::rotated<1>(all);
    partners = rare_product(partners, rotated);
    std::uint64_t element[kFqWords];
    first_lane(canonical(product(all, rotated), ~Mask{}), element);
    // The input R P becomes R / (d^4 P), which the next product makes R / (d P).
    has_inverse = invert(element);
    const FqFactor<kProduct> inverse = rare_product(
        broadcast_words<Fq>(element), power_of_two<Fq, Fq::kRadixBits + 3 * kHalfSlack>());
    return rare_product(inverse, partners);
  }
  template <int Places>
  ZKP_LANES static void combine(FqFactor<kProduct>& all, FqFactor<kProduct>& partners) {
    const FqFactor<kProduct> rotated = kernels::rotated<Places>(all);
    partners = rare_product(partners, rotated);
    all = rare_product(all, rotated);
  }
};

template <class Group>
constexpr AdditionKernel<sizeof(typename Group::Point) / 16> kAdditionKernel = {
    Adder<Group>::scratch_bytes, Adder<Group>::add_batch, Adder<Group>::accumulate};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
