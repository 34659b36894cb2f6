// This program calls the kernels' own functions with the intrinsics of traced.h, and prints one
// line of JSON for each function and choice of bounds. For each name, contracts.py has a function
// that describes the inputs and states what must hold for the outputs.
#include <algorithm>
#include <array>
#include <cstdio>
#include <ranges>
#include <utility>
#include <vector>

#include TRACE_VECTORS
#include "prover/math/kernels/lanes/fq2_lanes.h"
#if defined(TRACE_NTT)
#include "prover/math/kernels/lanes/ntt_values.h"
#endif
#if defined(TRACE_SIGNED)
#include "prover/math/kernels/lanes/signed_slopes.h"
#endif
#if defined(__AVX512IFMA__)
#include "prover/math/kernels/avx512ifma/lane_fq2.h"
#endif

namespace zkp::prover::math::kernels {
namespace {

using traced::json;

std::uint64_t input_word() { return traced::Intrinsic{"input"}(); }
template <class Form>
Form input() {
  Form form;
  for (Vector& limb : form.limb) limb = broadcast(input_word());
  return form;
}

template <std::size_t Count>
void output(const Vector (&words)[Count]) {
  for (const Vector& word : words) traced::Intrinsic{"output"}(word.lanes);
}
// Returns the bound that the type promises.
template <class Modulus, unsigned Bound, template <class, unsigned> class Form>
unsigned output(const Form<Modulus, Bound>& value) {
  output(value.limb);
  return Bound;
}

// `body` returns the arguments of the proof.
template <class Modulus, class Body>
void trace(const char* proof, const Body& body) {
  traced::calls.clear();
  traced::call_count = 0;
  const ArithmeticMode mode;
  const auto arguments = body();
  std::printf(R"({"proof":"%s","modulus":%s,"limb_mask":%s,"loan":%s,"signed_carries":%d,)"
              R"("arguments":%s,"calls":[%s]})"
              "\n",
              proof, json(Modulus::kValue.limb, Modulus::kLimbs).c_str(), json(kLimbMask).c_str(),
              json(kLoan<Modulus::kLimbs>.limb[1]).c_str(), kSignedCarries,
              json(arguments.data(), arguments.size()).c_str(), traced::calls.c_str() + 1);
}
using Arguments = std::vector<std::uint64_t>;

// Returns each number up to `limit` that is the largest with its bound_of_reduction().
template <class M>
Arguments largest_products(std::uint64_t limit) {
  Arguments largest;
  for (std::uint64_t first = 1; first <= limit; first = largest.back() + 1) {
    const auto has_same_bound = [first](std::uint64_t times) {
      return bound_of_reduction<M>(times) == bound_of_reduction<M>(first);
    };
    largest.push_back(
        *std::ranges::partition_point(std::views::iota(first, limit + 1), has_same_bound) - 1);
  }
  return largest;
}

template <class M, unsigned Bound>
void trace_canonical() {
  // Only backends with signed carries allow other bounds, and the loop below covers those.
  if constexpr (std::has_single_bit(Bound)) {
    trace<M>("canonical_of_carried",
             [] { return Arguments{Bound, output(canonical(input<Lanes<M, Bound>>()))}; });
  }
  for (const bool is_set : {false, true}) {
    if (is_set && kSignedCarries) continue;  // Signed carries need no branch.
    traced::is_any_lane_set = is_set;
    trace<M>("canonical",
             [] { return Arguments{Bound, output(canonical(input<Uncarried<M, Bound>>()))}; });
  }
}

template <class M, unsigned A, unsigned B>
void trace_difference() {
  trace<M>("difference", [] {
    const auto a = input<Uncarried<M, A>>();
    const auto b = input<Uncarried<M, B>>();
    return Arguments{A, B, output(difference(a, b))};
  });
}

// Most functions have the same instructions for all bounds. These get arguments with the bound 1,
// and their proofs get the largest bound.
template <class M>
void trace_sums() {
  trace<M>("carried", [] {
    output(carried(input<Uncarried<M, 1>>()));
    return Arguments{M::kMaxBound, M::kMaxBound};
  });
  trace<M>("negated_where", [] {
    const Mask mask = is_negative(broadcast(input_word()));
    return Arguments{output(negated_where(mask, input<Lanes<M, 1>>()))};
  });
  trace_difference<M, 1, std::min<std::uint64_t>(M::kMaxBound, UINT32_MAX) - 1>();
  trace_difference<M, 4, 2>();
  trace<M>("shifted", [] {
    constexpr unsigned kShift = M::kSlack / 2;
    output(shifted<kShift>(input<Uncarried<M, 1>>()));
    return Arguments{kShift, M::kMaxBound >> kShift};
  });
  []<unsigned... N>(std::integer_sequence<unsigned, N...>) {
    (trace_canonical<M, N + 1>(), ...);
  }(std::make_integer_sequence<unsigned, kMaxCanonicalBound>());
}

template <class M>
void trace_products() {
  trace<M>("wide_product", [] {
    const auto a = input<Uncarried<M, 1>>();
    const auto b = input<Lanes<M, 1>>();
    output(wide_product(factor_of(a), b).column);
    return Arguments{M::kMaxBound};
  });
  trace<M>("wide_square", [] {
    output(wide_square(input<Lanes<M, 1>>()).column);
    return Arguments{M::kMaxBound};
  });
  for (const std::uint64_t times : largest_products<M>(M::kMaxBound)) {
    trace<M>("product", [times] {
      const auto a = input<Lanes<M, 1>>();
      const auto b = input<Lanes<M, 1>>();
      output(product(a, b));
      return Arguments{times, bound_of_reduction<M>(times)};
    });
    trace<M>("reduced", [times] {
      Columns<M::kLimbs> t;
      for (Vector& column : t.column) column = broadcast(input_word());
      output(reduced<M, 1>(t));
      return Arguments{times, bound_of_reduction<M>(times)};
    });
  }
}

void trace_fq2() {
  for (const std::uint64_t times : largest_products<Fq>(Fq::kMaxBound / 2)) {
    trace<Fq>("fq2_product", [times] {
      const Fq2Lanes<1> a{input<FqLanes<1>>(), input<FqLanes<1>>()};
      const Fq2Lanes<1> b{input<FqLanes<1>>(), input<FqLanes<1>>()};
      const auto result = product(a, b);
      const unsigned growth = bound_of_reduction<Fq>(times) - bound_of_reduction<Fq>(1);
      return Arguments{times, Fq::kMaxBound / 2, output(result.c0) + growth,
                       output(result.c1) + growth};
    });
  }
#if defined(__AVX512IFMA__)
  trace<Fq>("lowered", [] {
    return Arguments{kMaxLoweredBound, output(lowered(input<FqUncarried<kMaxLoweredBound>>()))};
  });
#endif
}

#if defined(TRACE_NTT)
void trace_ntt() {
  trace<Fr>("ntt_product", [] {
    const auto value = input<Value>();
    Twiddle twiddle;
    for (auto& multiple : twiddle.multiple) {
      for (std::uint64_t& limb : multiple) limb = input_word();
    }
    output(product(value, twiddle).limb);
    return Arguments{kProductBound};
  });
  trace<Fr>("ntt_short_product", [] {
    const auto value = input<Value>();
    output(short_product(value, factor_limb(broadcast(input_word()))).limb);
    return Arguments{kShortBits, kReducedBound};
  });
  trace<Fr>("ntt_lane_product", [] {
    const auto value = input<Value>();
    LaneTwiddle twiddle;
    for (auto& limb : twiddle.number) std::fill_n(limb, kNttLanes, input_word());
    for (auto& limb : twiddle.quotient) std::fill_n(limb, kNttLanes, input_word());
    output(product(value, PartOfTwiddle{twiddle, 0}).limb);
    return Arguments{kLaneProductBound};
  });
  trace<Fr>("ntt_reduced", [] {
    output(reduced(input<Value>()).limb);
    return Arguments{kReducedBound};
  });
  trace<Fr>("ntt_cross", [] {
    auto a = input<Value>(), b = input<Value>();
    cross<2 * kLaneProductBound>(a, b);
    output(a.limb);
    output(b.limb);
    return Arguments{2 * kLaneProductBound, kMaxGrowth};
  });
}
#endif

#if defined(TRACE_SIGNED)
void input(Limbs& value) {
  for (Doubles& limb : value.limb) limb = {broadcast(input_word()).lanes};
}
Limbs input_digits() {
  Limbs digits;
  input(digits);
  return digits;
}
void output(const Limbs& value) {
  for (const Doubles& limb : value.limb) traced::Intrinsic{"output"}(limb.lanes);
}
// These functions return the bound that the type states.
template <unsigned Bound>
unsigned input(Balanced<Bound>& value) {
  input(static_cast<Limbs&>(value));
  return Bound;
}
template <unsigned Bound>
unsigned output(const Balanced<Bound>& value) {
  output(static_cast<const Limbs&>(value));
  return Bound;
}

template <class Body>
void trace_signed(const char* proof, const Body& body) {
  trace<Fq>(proof, [&] {
    const ArithmeticMode mode(kToNearest);
    return body();
  });
}

template <unsigned A, unsigned B>
void trace_signed_product() {
  trace_signed("signed_product", [] {
    Balanced<A> a;
    Balanced<B> b;
    return Arguments{input(a), input(b), output(computed(a * b))};
  });
}
template <unsigned A>
void trace_signed_square() {
  trace_signed("signed_square", [] {
    Balanced<A> a;
    return Arguments{input(a), output(computed(squared(a)))};
  });
}
// The proof gets the factors of a b, c d, a^2 and c^2 in the formula.
void trace_signed_sum(const std::array<int, 4>& factors, const auto& formula) {
  trace_signed("signed_sum", [&] {
    Small a, b, c, d;
    for (Small* each : {&a, &b, &c, &d}) input(*each);
    Arguments arguments{kSmall, output(computed(formula(a, b, c, d)))};
    arguments.insert(arguments.end(), factors.begin(), factors.end());
    return arguments;
  });
}
template <unsigned Times, unsigned Bound>
void trace_signed_multiple() {
  trace_signed("signed_multiple", [] {
    Balanced<Bound> a;
    return Arguments{Times, input(a), output(multiple<Times>(a))};
  });
}

// Traces the products and multiples with the bounds that they have in signed_addition.h.
void trace_signed_products() {
  trace_signed_product<kSmall, kSmall>();
  trace_signed_product<kSmall, kChain>();
  trace_signed_product<kChain, kChain>();
  trace_signed_product<kSmall, kMedium>();
  trace_signed_product<kSmall, kInverted>();
  trace_signed_product<kMedium, kInverted>();
  trace_signed_square<kSmall>();
  trace_signed_square<kMedium>();
  using In = const Small&;
  trace_signed_sum({2, 0, 0, 0}, [](In a, In b, In, In) { return Twice{a * b}; });
  for (const int sign : {1, -1}) {
    trace_signed_sum({1, sign, 0, 0},
                     [&](In a, In b, In c, In d) { return Sum{a * b, 1.0 * sign, c * d}; });
    trace_signed_sum({0, 0, 1, sign},
                     [&](In a, In, In c, In) { return Sum{squared(a), 1.0 * sign, squared(c)}; });
  }
  trace_signed_multiple<1, kMaxMultiple>();
  trace_signed_multiple<3, kMaxMultiple / 3>();
  trace_signed_multiple<4, kMaxMultiple / 4>();
}

void trace_signed_conversions() {
  trace_signed("signed_from_words", [] {
    Vector word[kWords];
    for (Vector& each : word) each = broadcast(input_word());
    output(digits_of(word));
    return Arguments{};
  });
  trace_signed("signed_to_words", [] {
    Vector word[kWords];
    to_canonical_words(input_digits(), word);
    output(word);
    return Arguments{};
  });
  trace_signed("signed_rare_words", [] {
    Vector word[kWords];
    for (Vector& each : word) each = broadcast(input_word());
    const FqLanes<1> lanes = from_words<Fq>(word);
    to_words(lanes, word);
    output(lanes.limb);
    output(word);
    return Arguments{};
  });
  trace_signed("signed_lowered", [] {
    Small value;
    const unsigned bound = input(value);
    output(digits_of(value));
    return Arguments{bound};
  });
}

void trace_signed_slopes() {
  Coefficient part;
  for (const unsigned opposite : {0, 1}) {
    trace_signed("signed_chord", [&] {
      const Limbs x_a = input_digits(), x_b = input_digits();
      const Limbs y_a = input_digits(), y_b = input_digits();
      part.set_x(x_a, x_b);
      part.set_y(y_a, y_b, all(opposite));
      return Arguments{opposite, output(part.run), output(part.rise)};
    });
  }
  trace_signed("signed_tangent", [&] {
    part.set_tangent_x(input_digits());
    part.set_tangent_y(input_digits());
    return Arguments{output(part.run), output(part.tangent_x)};
  });
  trace_signed("signed_x", [&] {
    const Limbs x_a = input_digits(), x_b = input_digits();
    part.set_x(x_a, x_b);
    Balanced<kSquared> square;
    const unsigned bound = input(square);
    for (std::size_t step = 0; step < kLimbs; ++step) part.compute_x(step, square);
    output(part.x);
    return Arguments{bound, output(part.to_sum)};
  });
  for (const unsigned negate : {0, 1}) {
    trace_signed("signed_y", [&] {
      input(part.y_a);
      Balanced<kMedium> product;
      const unsigned bound = input(product);
      Limbs y;
      for (std::size_t step = 0; step < kLimbs; ++step) {
        part.compute_y(step, product, all(negate != 0 ? -1 : 1), y);
      }
      output(y);
      return Arguments{negate, bound};
    });
  }
}
#endif

}  // namespace
}  // namespace zkp::prover::math::kernels

int main() {
  using namespace zkp::prover;
  using namespace zkp::prover::math::kernels;
#if defined(TRACE_SIGNED)
  trace_signed_products();
  trace_signed_conversions();
  trace_signed_slopes();
  return 0;
#endif
  trace_sums<Modulus<math::curve_constants::FrParams>>();
  trace_sums<Modulus<math::curve_constants::FqParams>>();
  trace_products<Modulus<math::curve_constants::FrParams>>();
  trace_products<Modulus<math::curve_constants::FqParams>>();
  trace_fq2();
#if defined(TRACE_NTT)
  trace_ntt();
#endif
}
