// This file implements FieldKernels for x86-64 with BMI2 (mulx) and ADX (adcx and adox). It uses
// assembly, because compilers do not generate two interleaved carry chains.

#if defined(__x86_64__)

#include "prover/math/kernels/scalar_kernels.h"

namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

constexpr Word kZero = 0;  // This operand is in memory, because all registers are in use.

// Returns value mod modulus. REQUIRES: value < 2 * modulus.
template <class Modulus>
[[gnu::always_inline]] inline Value<4> reduce_once(const Value<4>& value) {
  Value<4> r = value;
  __asm__(
      "subq %[p0], %[r0]\n\t"
      "sbbq %[p1], %[r1]\n\t"
      "sbbq %[p2], %[r2]\n\t"
      "sbbq %[p3], %[r3]\n\t"
      "cmovcq %[v0], %[r0]\n\t"
      "cmovcq %[v1], %[r1]\n\t"
      "cmovcq %[v2], %[r2]\n\t"
      "cmovcq %[v3], %[r3]\n\t"
      : [r0] "+&r"(r.limb[0]), [r1] "+&r"(r.limb[1]), [r2] "+&r"(r.limb[2]), [r3] "+&r"(r.limb[3])
      : [v0] "r"(value.limb[0]), [v1] "r"(value.limb[1]), [v2] "r"(value.limb[2]),
        [v3] "r"(value.limb[3]), [p0] "m"(Modulus::kValue.limb[0]),
        [p1] "m"(Modulus::kValue.limb[1]), [p2] "m"(Modulus::kValue.limb[2]),
        [p3] "m"(Modulus::kValue.limb[3])
      : "cc");
  return r;
}

template <class Modulus>
[[gnu::always_inline]] inline Value<4> sum(const Value<4>& a, const Value<4>& b) {
  Value<4> result = a;
  __asm__(
      "addq %[b0], %[r0]\n\t"
      "adcq %[b1], %[r1]\n\t"
      "adcq %[b2], %[r2]\n\t"
      "adcq %[b3], %[r3]\n\t"
      : [r0] "+&r"(result.limb[0]), [r1] "+&r"(result.limb[1]), [r2] "+&r"(result.limb[2]),
        [r3] "+&r"(result.limb[3])
      : [b0] "r"(b.limb[0]), [b1] "r"(b.limb[1]), [b2] "r"(b.limb[2]), [b3] "r"(b.limb[3])
      : "cc");
  return reduce_once<Modulus>(result);
}

template <class Modulus>
[[gnu::always_inline]] inline Value<4> difference(const Value<4>& a, const Value<4>& b) {
  Value<4> result = a;
  Word p0 = 0, p1 = 0, p2 = 0, p3 = 0;
  __asm__(
      "subq %[b0], %[r0]\n\t"
      "sbbq %[b1], %[r1]\n\t"
      "sbbq %[b2], %[r2]\n\t"
      "sbbq %[b3], %[r3]\n\t"
      "cmovcq %[m0], %[p0]\n\t"
      "cmovcq %[m1], %[p1]\n\t"
      "cmovcq %[m2], %[p2]\n\t"
      "cmovcq %[m3], %[p3]\n\t"
      "addq %[p0], %[r0]\n\t"
      "adcq %[p1], %[r1]\n\t"
      "adcq %[p2], %[r2]\n\t"
      "adcq %[p3], %[r3]\n\t"
      : [r0] "+&r"(result.limb[0]), [r1] "+&r"(result.limb[1]), [r2] "+&r"(result.limb[2]),
        [r3] "+&r"(result.limb[3]), [p0] "+&r"(p0), [p1] "+&r"(p1), [p2] "+&r"(p2), [p3] "+&r"(p3)
      : [b0] "r"(b.limb[0]), [b1] "r"(b.limb[1]), [b2] "r"(b.limb[2]), [b3] "r"(b.limb[3]),
        [m0] "m"(Modulus::kValue.limb[0]), [m1] "m"(Modulus::kValue.limb[1]),
        [m2] "m"(Modulus::kValue.limb[2]), [m3] "m"(Modulus::kValue.limb[3])
      : "cc");
  return result;
}

// The modulus is moved to a register before mulx, because a multiplication takes 17 % longer on Zen
// 4 with an operand in memory. In both macros, `t0` is the register that holds the lowest limb.
// Each reduction swaps it with `next`.
// clang-format off

// Computes (t0 .. t3, top) = (t0 .. t3) + a * rdx. The carry chain of the flag OF adds the low
// halves of the products, and the chain of CF adds the high halves.
#define ZKP_ADD_PRODUCT(t0)        \
  "xorl %k[low], %k[low]\n\t"      \
  "mulx %[a0], %[low], %[top]\n\t" \
  "adoxq %[low], " t0 "\n\t"       \
  "adcxq %[top], %[t1]\n\t"        \
  "mulx %[a1], %[low], %[top]\n\t" \
  "adoxq %[low], %[t1]\n\t"        \
  "adcxq %[top], %[t2]\n\t"        \
  "mulx %[a2], %[low], %[top]\n\t" \
  "adoxq %[low], %[t2]\n\t"        \
  "adcxq %[top], %[t3]\n\t"        \
  "mulx %[a3], %[low], %[top]\n\t" \
  "adoxq %[low], %[t3]\n\t"        \
  "adcxq %[zero], %[top]\n\t"      \
  "adoxq %[zero], %[top]\n\t"

// Computes (next, t1 .. t3) = ((t0 .. t3, top) + m * modulus) / 2^64, where m is chosen to make the
// division exact.
#define ZKP_REDUCE(t0, next)            \
  "movq %[inverse], %%rdx\n\t"          \
  "imulq " t0 ", %%rdx\n\t"             \
  "xorl %k[low], %k[low]\n\t"           \
  "movq %[p0], %[low]\n\t"              \
  "mulx %[low], %[low], " next "\n\t"   \
  "adcxq " t0 ", %[low]\n\t"            \
  "adcxq %[t1], " next "\n\t"           \
  "movq %[p1], %[low]\n\t"              \
  "mulx %[low], %[low], %[t1]\n\t"      \
  "adoxq %[low], " next "\n\t"          \
  "adcxq %[t2], %[t1]\n\t"              \
  "movq %[p2], %[low]\n\t"              \
  "mulx %[low], %[low], %[t2]\n\t"      \
  "adoxq %[low], %[t1]\n\t"             \
  "adcxq %[t3], %[t2]\n\t"              \
  "movq %[p3], %[low]\n\t"              \
  "mulx %[low], %[low], %[t3]\n\t"      \
  "adoxq %[low], %[t2]\n\t"             \
  "adcxq %[zero], %[t3]\n\t"            \
  "adoxq %[top], %[t3]\n\t"

// clang-format on

// Computes *out = *a * *b / 2^256 mod p by the CIOS method, like PrimeField::montgomery_multiply().
// `out` may equal an input. The code is a single assembly block, because it needs 13 registers and
// leaves none for the compiler's values.
template <class Modulus>
[[gnu::always_inline]] inline void product(Value<4>* out, const Value<4>* a, const Value<4>* b) {
  Word a0, a1, a2, a3, t0, t1, t2, t3, low, top;
  const void* next = a;
  __asm__ volatile(
      "movq (%[next]), %[a0]\n\t"
      "movq 8(%[next]), %[a1]\n\t"
      "movq 16(%[next]), %[a2]\n\t"
      "movq 24(%[next]), %[a3]\n\t"

      "movq (%[b]), %%rdx\n\t"
      "mulx %[a0], %[t0], %[t1]\n\t"
      "mulx %[a1], %[low], %[t2]\n\t"
      "addq %[low], %[t1]\n\t"
      "mulx %[a2], %[low], %[t3]\n\t"
      "adcq %[low], %[t2]\n\t"
      "mulx %[a3], %[low], %[top]\n\t"
      "adcq %[low], %[t3]\n\t"
      "adcq $0, %[top]\n\t"
      // clang-format off
      ZKP_REDUCE("%[t0]", "%[next]")
      "movq 8(%[b]), %%rdx\n\t"
      ZKP_ADD_PRODUCT("%[next]")
      ZKP_REDUCE("%[next]", "%[t0]")
      "movq 16(%[b]), %%rdx\n\t"
      ZKP_ADD_PRODUCT("%[t0]")
      ZKP_REDUCE("%[t0]", "%[next]")
      "movq 24(%[b]), %%rdx\n\t"
      ZKP_ADD_PRODUCT("%[next]")
      ZKP_REDUCE("%[next]", "%[t0]")
      // clang-format on

      "movq %[t0], %[a0]\n\t"
      "movq %[t1], %[a1]\n\t"
      "movq %[t2], %[a2]\n\t"
      "movq %[t3], %[a3]\n\t"
      "subq %[p0], %[t0]\n\t"
      "sbbq %[p1], %[t1]\n\t"
      "sbbq %[p2], %[t2]\n\t"
      "sbbq %[p3], %[t3]\n\t"
      "cmovcq %[a0], %[t0]\n\t"
      "cmovcq %[a1], %[t1]\n\t"
      "cmovcq %[a2], %[t2]\n\t"
      "cmovcq %[a3], %[t3]\n\t"
      "movq %[out], %[next]\n\t"
      "movq %[t0], (%[next])\n\t"
      "movq %[t1], 8(%[next])\n\t"
      "movq %[t2], 16(%[next])\n\t"
      "movq %[t3], 24(%[next])\n\t"
      : [a0] "=&r"(a0), [a1] "=&r"(a1), [a2] "=&r"(a2), [a3] "=&r"(a3), [t0] "=&r"(t0),
        [t1] "=&r"(t1), [t2] "=&r"(t2), [t3] "=&r"(t3), [low] "=&r"(low), [top] "=&r"(top),
        [next] "+&r"(next)
      : [b] "r"(b), [out] "m"(out), [p0] "m"(Modulus::kValue.limb[0]),
        [p1] "m"(Modulus::kValue.limb[1]), [p2] "m"(Modulus::kValue.limb[2]),
        [p3] "m"(Modulus::kValue.limb[3]), [inverse] "m"(Modulus::kInverse), [zero] "m"(kZero)
      : "rdx", "cc", "memory");
}

#undef ZKP_ADD_PRODUCT
#undef ZKP_REDUCE

// Six limbs leave no registers for a second operand, so the assembly reads it from memory.
// clang-format off
#define ZKP_CHAIN(first, next)     \
  first " (%[b]), %[t0]\n\t"       \
  next " 8(%[b]), %[t1]\n\t"       \
  next " 16(%[b]), %[t2]\n\t"      \
  next " 24(%[b]), %[t3]\n\t"      \
  next " 32(%[b]), %[t4]\n\t"      \
  next " 40(%[b]), %[t5]\n\t"

// Computes (t0 .. t5, top) += rdx * the six limbs at `from`, except for the last carry of CF.
#define ZKP_ADD_ROW(from)                        \
  "xorl %k[low], %k[low]\n\t"                    \
  ZKP_ADD_LIMB("0" from, "%[t0]", "%[t1]")       \
  ZKP_ADD_LIMB("8" from, "%[t1]", "%[t2]")       \
  ZKP_ADD_LIMB("16" from, "%[t2]", "%[t3]")      \
  ZKP_ADD_LIMB("24" from, "%[t3]", "%[t4]")      \
  ZKP_ADD_LIMB("32" from, "%[t4]", "%[t5]")      \
  ZKP_ADD_LIMB("40" from, "%[t5]", "%[top]")
#define ZKP_ADD_LIMB(limb, lower, upper)   \
  "mulx " limb ", %[low], %[high]\n\t"     \
  "adcxq %[low], " lower "\n\t"            \
  "adoxq %[high], " upper "\n\t"

#define ZKP_SIX_LIMBS(t)                                                    \
  [t0] "+&r"((t).limb[0]), [t1] "+&r"((t).limb[1]), [t2] "+&r"((t).limb[2]), \
  [t3] "+&r"((t).limb[3]), [t4] "+&r"((t).limb[4]), [t5] "+&r"((t).limb[5])

// Conditionally moves the limbs that ZKP_KEPT_LIMBS names into t0 .. t5.
#define ZKP_RESTORE(move)                                                     \
  move " %[k0], %[t0]\n\t" move " %[k1], %[t1]\n\t" move " %[k2], %[t2]\n\t"  \
  move " %[k3], %[t3]\n\t" move " %[k4], %[t4]\n\t" move " %[k5], %[t5]\n\t"
#define ZKP_KEPT_LIMBS(k)                                              \
  [k0] "r"((k).limb[0]), [k1] "r"((k).limb[1]), [k2] "r"((k).limb[2]), \
  [k3] "r"((k).limb[3]), [k4] "r"((k).limb[4]), [k5] "r"((k).limb[5])
// clang-format on

[[gnu::always_inline, maybe_unused]] inline Value<6> plus(Value<6> a, const Value<6>& b) {
  __asm__(ZKP_CHAIN("addq", "adcq") : ZKP_SIX_LIMBS(a) : [b] "r"(&b), "m"(b) : "cc");
  return a;
}

// Returns a - b, plus the modulus if that is negative.
template <class Modulus>
[[gnu::always_inline]] inline Value<6> difference(Value<6> a, const Value<6>& b) {
  __asm__(ZKP_CHAIN("subq", "sbbq") : ZKP_SIX_LIMBS(a) : [b] "r"(&b), "m"(b) : "cc");
  // Adding the modulus carries only if the difference is negative.
  Value<6> t = a;
  __asm__(ZKP_CHAIN("addq", "adcq") ZKP_RESTORE("cmovncq")
          : ZKP_SIX_LIMBS(t)
          : [b] "r"(&Modulus::kValue), ZKP_KEPT_LIMBS(a)
          : "cc");
  return t;
}

// Returns a minus the modulus, or a if that is negative.
template <class Modulus>
[[gnu::always_inline]] inline Value<6> reduced_once(Value<6> a) {
  Value<6> t = a;
  __asm__(ZKP_CHAIN("subq", "sbbq") ZKP_RESTORE("cmovcq")
          : ZKP_SIX_LIMBS(t)
          : [b] "r"(&Modulus::kValue), ZKP_KEPT_LIMBS(a)
          : "cc");
  return t;
}

template <class Modulus>
[[gnu::always_inline]] inline Value<6> sum(const Value<6>& a, const Value<6>& b) {
  return reduced_once<Modulus>(plus(a, b));
}

// Each round of the CIOS method adds a times a limb of b, and the multiple of p that makes t0 zero.
template <class Modulus>
[[gnu::noinline]] void product(Value<6>* out, const Value<6>* a, const Value<6>* b) {
  Value<6> t{};
#pragma GCC unroll 6
  for (Word factor : b->limb) {
    Word top = 0, low, high;
    // clang-format off
    __asm__(ZKP_ADD_ROW("(%[a])")
            "adcq $0, %[top]\n\t"
            "movq %[inverse], %%rdx\n\t"
            "imulq %[t0], %%rdx\n\t"
            ZKP_ADD_ROW("(%[p])")
            "adcq $0, %[top]\n\t"
            // clang-format on
            : ZKP_SIX_LIMBS(t), [top] "+&r"(top), [low] "=&r"(low), [high] "=&r"(high), "+&d"(factor)
            : [a] "r"(a), [p] "r"(&Modulus::kValue), [inverse] "m"(Modulus::kInverse)
            : "cc", "memory");
    t = {{t.limb[1], t.limb[2], t.limb[3], t.limb[4], t.limb[5], top}};
  }
  *out = reduced_once<Modulus>(t);
}

#undef ZKP_CHAIN
#undef ZKP_ADD_ROW
#undef ZKP_ADD_LIMB
#undef ZKP_SIX_LIMBS
#undef ZKP_RESTORE
#undef ZKP_KEPT_LIMBS

template <class Modulus, std::size_t N>
[[gnu::always_inline]] inline void squared(Value<N>* out, const Value<N>* a) {
  product<Modulus>(out, a, a);
}

}  // namespace

const FieldKernels<math::Fr> kAdxFr =
    Operations<math::Fr, Prime<curve_constants::FrParams>>::kTable;
const FieldKernels<math::Fq> kAdxFq =
    Operations<math::Fq, Prime<curve_constants::FqParams>>::kTable;

}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE

#endif
