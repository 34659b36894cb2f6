// This file implements FieldKernels for ARM64. It uses assembly, because compilers rebuild the
// constants in each multiplication and turn carry flags into integers: clang 19 needs 179
// instructions where this code needs 147. The multipliers are the bottleneck of these CPUs, so
// squarings and reductions avoid every multiplication that they can.

#if defined(__aarch64__)

#include "prover/math/kernels/scalar_kernels.h"

namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// Holds the constants in registers. The empty assembly statement hides their values from the
// compiler, so that it cannot rebuild them in each iteration of a loop.
template <class Modulus>
struct Loaded {
  Word p0 = Modulus::kValue.limb[0], p1 = Modulus::kValue.limb[1], p2 = Modulus::kValue.limb[2],
       p3 = Modulus::kValue.limb[3], inverse = Modulus::kInverse;

  [[gnu::always_inline]] Loaded() {
    __asm__("" : "+r"(p0), "+r"(p1), "+r"(p2), "+r"(p3), "+r"(inverse));
  }
};

// Passes the modulus of a Loaded to the assembly below.
#define ZKP_MODULUS(m) [p0] "r"((m).p0), [p1] "r"((m).p1), [p2] "r"((m).p2), [p3] "r"((m).p3)

// Computes (l0 .. l3) = (t0 .. t3) mod p. REQUIRES: (t0 .. t3) is less than 2 p.
#define ZKP_REDUCE_ONCE              \
  "subs %[l0], %[t0], %[p0]\n\t"     \
  "sbcs %[l1], %[t1], %[p1]\n\t"     \
  "sbcs %[l2], %[t2], %[p2]\n\t"     \
  "sbcs %[l3], %[t3], %[p3]\n\t"     \
  "csel %[l0], %[t0], %[l0], cc\n\t" \
  "csel %[l1], %[t1], %[l1], cc\n\t" \
  "csel %[l2], %[t2], %[l2], cc\n\t" \
  "csel %[l3], %[t3], %[l3], cc\n\t"

template <class Modulus>
[[gnu::always_inline]] inline Value<4> sum(const Value<4>& a, const Value<4>& b) {
  const Loaded<Modulus> modulus;
  Word t0, t1, t2, t3, l0, l1, l2, l3;
  __asm__(
      "adds %[t0], %[a0], %[b0]\n\t"
      "adcs %[t1], %[a1], %[b1]\n\t"
      "adcs %[t2], %[a2], %[b2]\n\t"
      "adc %[t3], %[a3], %[b3]\n\t"  //
      ZKP_REDUCE_ONCE
      : [t0] "=&r"(t0), [t1] "=&r"(t1), [t2] "=&r"(t2), [t3] "=&r"(t3), [l0] "=&r"(l0),
        [l1] "=&r"(l1), [l2] "=&r"(l2), [l3] "=&r"(l3)
      : [a0] "r"(a.limb[0]), [a1] "r"(a.limb[1]), [a2] "r"(a.limb[2]), [a3] "r"(a.limb[3]),
        [b0] "r"(b.limb[0]), [b1] "r"(b.limb[1]), [b2] "r"(b.limb[2]), [b3] "r"(b.limb[3]),
        ZKP_MODULUS(modulus)
      : "cc");
  return {{l0, l1, l2, l3}};
}

template <class Modulus>
[[gnu::always_inline]] inline Value<4> difference(const Value<4>& a, const Value<4>& b) {
  const Loaded<Modulus> modulus;
  Word t0, t1, t2, t3, l0, l1, l2, l3;
  __asm__(
      "subs %[t0], %[a0], %[b0]\n\t"
      "sbcs %[t1], %[a1], %[b1]\n\t"
      "sbcs %[t2], %[a2], %[b2]\n\t"
      "sbcs %[t3], %[a3], %[b3]\n\t"
      "csel %[l0], %[p0], xzr, cc\n\t"
      "csel %[l1], %[p1], xzr, cc\n\t"
      "csel %[l2], %[p2], xzr, cc\n\t"
      "csel %[l3], %[p3], xzr, cc\n\t"
      "adds %[l0], %[t0], %[l0]\n\t"
      "adcs %[l1], %[t1], %[l1]\n\t"
      "adcs %[l2], %[t2], %[l2]\n\t"
      "adc %[l3], %[t3], %[l3]\n\t"
      : [t0] "=&r"(t0), [t1] "=&r"(t1), [t2] "=&r"(t2), [t3] "=&r"(t3), [l0] "=&r"(l0),
        [l1] "=&r"(l1), [l2] "=&r"(l2), [l3] "=&r"(l3)
      : [a0] "r"(a.limb[0]), [a1] "r"(a.limb[1]), [a2] "r"(a.limb[2]), [a3] "r"(a.limb[3]),
        [b0] "r"(b.limb[0]), [b1] "r"(b.limb[1]), [b2] "r"(b.limb[2]), [b3] "r"(b.limb[3]),
        ZKP_MODULUS(modulus)
      : "cc");
  return {{l0, l1, l2, l3}};
}

// Computes (t0 .. t3, top) = (t0 .. t3) + (a0 .. a3) * b.
#define ZKP_ADD_PRODUCT(b)       \
  "mul %[l0], %[a0], " b         \
  "\n\t"                         \
  "mul %[l1], %[a1], " b         \
  "\n\t"                         \
  "mul %[l2], %[a2], " b         \
  "\n\t"                         \
  "mul %[l3], %[a3], " b         \
  "\n\t"                         \
  "adds %[t0], %[t0], %[l0]\n\t" \
  "umulh %[l0], %[a0], " b       \
  "\n\t"                         \
  "adcs %[t1], %[t1], %[l1]\n\t" \
  "umulh %[l1], %[a1], " b       \
  "\n\t"                         \
  "adcs %[t2], %[t2], %[l2]\n\t" \
  "umulh %[l2], %[a2], " b       \
  "\n\t"                         \
  "adcs %[t3], %[t3], %[l3]\n\t" \
  "umulh %[l3], %[a3], " b       \
  "\n\t"                         \
  "adc %[top], %[l3], xzr\n\t"   \
  "adds %[t1], %[t1], %[l0]\n\t" \
  "adcs %[t2], %[t2], %[l1]\n\t" \
  "adcs %[t3], %[t3], %[l2]\n\t" \
  "adc %[top], %[top], xzr\n\t"

// Computes (t0 .. t3) = ((t0 .. t3, top) + m * p) / 2^64, where m makes the division exact. The
// lowest limb of the sum is 0 and needs no multiplication: it has a carry unless t0 is 0.
#define ZKP_REDUCE(top)             \
  "mul %[m], %[t0], %[inverse]\n\t" \
  "cmp %[t0], #1\n\t"               \
  "mul %[l1], %[m], %[p1]\n\t"      \
  "umulh %[l0], %[m], %[p0]\n\t"    \
  "mul %[l2], %[m], %[p2]\n\t"      \
  "mul %[l3], %[m], %[p3]\n\t"      \
  "adcs %[t0], %[t1], %[l1]\n\t"    \
  "umulh %[l1], %[m], %[p1]\n\t"    \
  "adcs %[t1], %[t2], %[l2]\n\t"    \
  "umulh %[l2], %[m], %[p2]\n\t"    \
  "adcs %[t2], %[t3], %[l3]\n\t"    \
  "umulh %[l3], %[m], %[p3]\n\t"    \
  "adc %[t3], " top                 \
  ", xzr\n\t"                       \
  "adds %[t0], %[t0], %[l0]\n\t"    \
  "adcs %[t1], %[t1], %[l1]\n\t"    \
  "adcs %[t2], %[t2], %[l2]\n\t"    \
  "adc %[t3], %[t3], %[l3]\n\t"

// Computes *out = *a * *b / 2^256 mod p by the CIOS method, like PrimeField::montgomery_multiply().
template <class Modulus>
[[gnu::always_inline]] inline void product(Value<4>* out, const Value<4>* a, const Value<4>* b) {
  const Loaded<Modulus> modulus;
  Word t0, t1, t2, t3, top, l0, l1, l2, l3, m;
  __asm__(
      "mul %[t0], %[a0], %[b0]\n\t"
      "umulh %[l0], %[a0], %[b0]\n\t"
      "mul %[t1], %[a1], %[b0]\n\t"
      "umulh %[l1], %[a1], %[b0]\n\t"
      "mul %[t2], %[a2], %[b0]\n\t"
      "umulh %[l2], %[a2], %[b0]\n\t"
      "mul %[t3], %[a3], %[b0]\n\t"
      "umulh %[top], %[a3], %[b0]\n\t"
      "adds %[t1], %[t1], %[l0]\n\t"
      "adcs %[t2], %[t2], %[l1]\n\t"
      "adcs %[t3], %[t3], %[l2]\n\t"
      "adc %[top], %[top], xzr\n\t"
      // clang-format off
      ZKP_REDUCE("%[top]")
      ZKP_ADD_PRODUCT("%[b1]")
      ZKP_REDUCE("%[top]")
      ZKP_ADD_PRODUCT("%[b2]")
      ZKP_REDUCE("%[top]")
      ZKP_ADD_PRODUCT("%[b3]")
      ZKP_REDUCE("%[top]")
      ZKP_REDUCE_ONCE
      // clang-format on
      : [t0] "=&r"(t0), [t1] "=&r"(t1), [t2] "=&r"(t2), [t3] "=&r"(t3), [top] "=&r"(top),
        [l0] "=&r"(l0), [l1] "=&r"(l1), [l2] "=&r"(l2), [l3] "=&r"(l3), [m] "=&r"(m)
      : [a0] "r"(a->limb[0]), [a1] "r"(a->limb[1]), [a2] "r"(a->limb[2]), [a3] "r"(a->limb[3]),
        [b0] "r"(b->limb[0]), [b1] "r"(b->limb[1]), [b2] "r"(b->limb[2]), [b3] "r"(b->limb[3]),
        ZKP_MODULUS(modulus), [inverse] "r"(modulus.inverse)
      : "cc");
  *out = {{l0, l1, l2, l3}};
}

// Computes the full square first, multiplying each pair of different limbs only once. The lower
// half reduces to at most p, and the upper half is less than p / 2.
template <class Modulus>
[[gnu::always_inline]] inline void squared(Value<4>* out, const Value<4>* a) {
  const Loaded<Modulus> modulus;
  Word t0, t1, t2, t3, t4, t5, t6, t7, l0, l1, l2, l3, m;
  __asm__(
      "mul %[t1], %[a0], %[a1]\n\t"
      "umulh %[t2], %[a0], %[a1]\n\t"
      "mul %[l0], %[a0], %[a2]\n\t"
      "umulh %[t3], %[a0], %[a2]\n\t"
      "mul %[l1], %[a0], %[a3]\n\t"
      "umulh %[t4], %[a0], %[a3]\n\t"
      "mul %[l2], %[a1], %[a3]\n\t"
      "umulh %[t5], %[a1], %[a3]\n\t"
      "mul %[l3], %[a2], %[a3]\n\t"
      "umulh %[t6], %[a2], %[a3]\n\t"
      "adds %[t2], %[t2], %[l0]\n\t"
      "mul %[l0], %[a1], %[a2]\n\t"
      "adcs %[t3], %[t3], %[l1]\n\t"
      "umulh %[l1], %[a1], %[a2]\n\t"
      "adcs %[t4], %[t4], %[l2]\n\t"
      "adcs %[t5], %[t5], %[l3]\n\t"
      "adc %[t6], %[t6], xzr\n\t"
      "adds %[t3], %[t3], %[l0]\n\t"
      "adcs %[t4], %[t4], %[l1]\n\t"
      "adcs %[t5], %[t5], xzr\n\t"
      "adc %[t6], %[t6], xzr\n\t"

      "mul %[t0], %[a0], %[a0]\n\t"
      "adds %[t1], %[t1], %[t1]\n\t"
      "umulh %[l0], %[a0], %[a0]\n\t"
      "adcs %[t2], %[t2], %[t2]\n\t"
      "mul %[l1], %[a1], %[a1]\n\t"
      "adcs %[t3], %[t3], %[t3]\n\t"
      "umulh %[l2], %[a1], %[a1]\n\t"
      "adcs %[t4], %[t4], %[t4]\n\t"
      "mul %[l3], %[a2], %[a2]\n\t"
      "adcs %[t5], %[t5], %[t5]\n\t"
      "umulh %[m], %[a2], %[a2]\n\t"
      "adcs %[t6], %[t6], %[t6]\n\t"
      "adc %[t7], xzr, xzr\n\t"
      "adds %[t1], %[t1], %[l0]\n\t"
      "mul %[l0], %[a3], %[a3]\n\t"
      "adcs %[t2], %[t2], %[l1]\n\t"
      "umulh %[l1], %[a3], %[a3]\n\t"
      "adcs %[t3], %[t3], %[l2]\n\t"
      "adcs %[t4], %[t4], %[l3]\n\t"
      "adcs %[t5], %[t5], %[m]\n\t"
      "adcs %[t6], %[t6], %[l0]\n\t"
      "adc %[t7], %[t7], %[l1]\n\t"
      // clang-format off
      ZKP_REDUCE("xzr")
      ZKP_REDUCE("xzr")
      ZKP_REDUCE("xzr")
      ZKP_REDUCE("xzr")
      // clang-format on
      "adds %[t0], %[t0], %[t4]\n\t"
      "adcs %[t1], %[t1], %[t5]\n\t"
      "adcs %[t2], %[t2], %[t6]\n\t"
      "adc %[t3], %[t3], %[t7]\n\t"  //
      ZKP_REDUCE_ONCE
      : [t0] "=&r"(t0), [t1] "=&r"(t1), [t2] "=&r"(t2), [t3] "=&r"(t3), [t4] "=&r"(t4),
        [t5] "=&r"(t5), [t6] "=&r"(t6), [t7] "=&r"(t7), [l0] "=&r"(l0), [l1] "=&r"(l1),
        [l2] "=&r"(l2), [l3] "=&r"(l3), [m] "=&r"(m)
      : [a0] "r"(a->limb[0]), [a1] "r"(a->limb[1]), [a2] "r"(a->limb[2]), [a3] "r"(a->limb[3]),
        ZKP_MODULUS(modulus), [inverse] "r"(modulus.inverse)
      : "cc");
  *out = {{l0, l1, l2, l3}};
}

#undef ZKP_MODULUS
#undef ZKP_REDUCE_ONCE
#undef ZKP_ADD_PRODUCT
#undef ZKP_REDUCE

// With six limbs, one assembly statement would have too many operands. So each of these functions
// is one chain of carries, and the compiler schedules the multiplications between them.
// clang-format off
#define ZKP_CHAIN(first, next)            \
  first " %[t0], %[t0], %[b0]\n\t"        \
  next " %[t1], %[t1], %[b1]\n\t"         \
  next " %[t2], %[t2], %[b2]\n\t"         \
  next " %[t3], %[t3], %[b3]\n\t"         \
  next " %[t4], %[t4], %[b4]\n\t"         \
  next " %[t5], %[t5], %[b5]\n\t"
#define ZKP_OUTPUTS(t)                                                       \
  [t0] "+&r"((t).limb[0]), [t1] "+&r"((t).limb[1]), [t2] "+&r"((t).limb[2]), \
  [t3] "+&r"((t).limb[3]), [t4] "+&r"((t).limb[4]), [t5] "+&r"((t).limb[5])
#define ZKP_INPUTS(b)                                                  \
  [b0] "r"((b).limb[0]), [b1] "r"((b).limb[1]), [b2] "r"((b).limb[2]), \
  [b3] "r"((b).limb[3]), [b4] "r"((b).limb[4]), [b5] "r"((b).limb[5])
// clang-format on

// Returns a + b, and adds the carry to `top`.
[[gnu::always_inline, maybe_unused]] inline Value<6> plus(Value<6> a, const Value<6>& b,
                                                          Word& top) {
  __asm__(ZKP_CHAIN("adds", "adcs") "adc %[top], %[top], xzr"
          : ZKP_OUTPUTS(a), [top] "+&r"(top)
          : ZKP_INPUTS(b)
          : "cc");
  return a;
}
[[gnu::always_inline, maybe_unused]] inline Value<6> plus(Value<6> a, const Value<6>& b) {
  __asm__(ZKP_CHAIN("adds", "adcs") : ZKP_OUTPUTS(a) : ZKP_INPUTS(b) : "cc");
  return a;
}

// Returns a - b, plus p if that is negative.
[[gnu::always_inline, maybe_unused]] inline Value<6> minus(Value<6> a, const Value<6>& b,
                                                           Value<6> p) {
  Word is_negative;
  __asm__(ZKP_CHAIN("subs", "sbcs") "csetm %[mask], cc"
          : ZKP_OUTPUTS(a), [mask] "=r"(is_negative)
          : ZKP_INPUTS(b)
          : "cc");
  for (Word& limb : p.limb) limb &= is_negative;
  return plus(a, p);
}

#undef ZKP_CHAIN
#undef ZKP_OUTPUTS
#undef ZKP_INPUTS

// Returns the modulus in registers, like Loaded.
template <class Modulus>
[[gnu::always_inline]] inline Value<6> loaded() {
  const Value<6>* modulus = &Modulus::kValue;
  __asm__("" : "+r"(modulus));
  return *modulus;
}

template <class Modulus>
[[gnu::always_inline]] inline Value<6> sum(const Value<6>& a, const Value<6>& b) {
  const Value<6> p = loaded<Modulus>();
  return minus(plus(a, b), p, p);
}

template <class Modulus>
[[gnu::always_inline]] inline Value<6> difference(const Value<6>& a, const Value<6>& b) {
  return minus(a, b, loaded<Modulus>());
}

// The lower and the upper halves of the products of six limbs with one factor.
struct ProductRow {
  Value<6> low, high;

  [[gnu::always_inline, maybe_unused]] ProductRow(const Value<6>& a, Word factor) {
    for (std::size_t i = 0; i < 6; ++i) {
      low.limb[i] = a.limb[i] * factor;
      high.limb[i] = static_cast<Word>(static_cast<unsigned __int128>(a.limb[i]) * factor >> 64);
    }
  }
};

// Each round of the CIOS method adds a times a limb of b, and the multiple of p that makes the
// lowest limb zero. The upper halves are added after that limb has been dropped.
template <class Modulus>
[[gnu::noinline]] void product(Value<6>* out, const Value<6>* a, const Value<6>* b) {
  const Value<6> p = loaded<Modulus>(), x = *a;
  Value<6> t{};
#pragma GCC unroll 6
  for (std::size_t i = 0; i < 6; ++i) {
    Word top = 0;
    const ProductRow row(x, b->limb[i]);
    t = i == 0 ? row.low : plus(t, row.low, top);
    const ProductRow multiple(p, t.limb[0] * Modulus::kInverse);
    t = plus(t, multiple.low, top);
    t = plus({{t.limb[1], t.limb[2], t.limb[3], t.limb[4], t.limb[5], top}}, row.high);
    t = plus(t, multiple.high);
  }
  *out = minus(t, p, p);
}

template <class Modulus>
[[gnu::always_inline]] inline void squared(Value<6>* out, const Value<6>* a) {
  product<Modulus>(out, a, a);
}

}  // namespace

const FieldKernels<math::Fr> kArm64Fr =
    Operations<math::Fr, Prime<curve_constants::FrParams>>::kTable;
const FieldKernels<math::Fq> kArm64Fq =
    Operations<math::Fq, Prime<curve_constants::FqParams>>::kTable;

}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE

#endif
