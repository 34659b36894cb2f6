#pragma once

#include <cstddef>
#include <cstdint>

#include "prover/math/curves/curve_constants.h"

// These kernels add batches of affine points, with one field inversion for each batch. This header
// defines no inline functions, so that files for specific CPUs can include it.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {

// The number of 64-bit words in a coordinate of G1 and of G2.
inline constexpr std::size_t kFqWords = sizeof(curve_constants::FqParams::kModulus) / 8;
inline constexpr std::size_t kFq2Words = 2 * kFqWords;

// An affine point in memory: x and y, reduced and in Montgomery form. Infinity is all zeros.
template <std::size_t Words>
struct PointWords {
  std::uint64_t word[2 * Words];
};

// Describes the additions *out[i] = ±*a[i] ± *b[i] for i < count. They are correct even for equal,
// opposite and infinite points. An output may be an input of its own addition, but of no other.
template <class Point>
struct Additions {
  const Point* const* a;
  const Point* const* b;
  Point* const* out;
  const std::uint8_t* negate;  // Each entry is kNegateA, kNegateB, both or 0.
  std::size_t count;
  // If this is set, no branch and no address depends on the coordinates or on the signs. The points
  // must then be finite, and either all additions are doublings (a[i] == b[i], without signs) or
  // none is. If two different points have the same x, the batch fails, and all its sums are wrong.
  bool are_secret;
};
inline constexpr std::uint8_t kNegateA = 1;
inline constexpr std::uint8_t kNegateB = 2;
inline constexpr std::uint8_t kSkipB = 4;  // The result is a. See RunningSums::may_skip.

// Says how a batch follows the one before it. Sums that the next batch adds to can stay in a
// kernel's own form, which saves a third of the instructions that are not for products.
struct RunningSums {
  // Whether each a[i] is the sum i of the last batch, which has kept it. It then has no sign.
  bool continues;
  std::size_t kept;  // The first so many sums are kept, and need not be stored.
  // Whether `negate` can have kSkipB, but then no kNegateA. No branch depends on that bit.
  bool may_skip = false;
};

// Inverts an element of Fq in place, and returns false if it is 0. It must not use floating point:
// the rounding mode is undefined.
using Invert = bool (*)(std::uint64_t* element) noexcept;

template <std::size_t Words>
struct AdditionKernel {
  std::size_t (*scratch_bytes)(std::size_t count);
  // `scratch` holds scratch_bytes(batch.count) bytes and is aligned to 64. Returns false if a
  // secret batch has failed.
  bool (*add)(const Additions<PointWords<Words>>& batch, void* scratch, Invert invert);
  // Works like add(), for finite points with different x. If it meets others, it adds nothing, stores
  // the sums that it has kept, and returns false. REQUIRES: the batch is not empty and not secret.
  bool (*accumulate)(const Additions<PointWords<Words>>& batch, RunningSums running, void* scratch,
                     Invert invert);
  // Returns true only if all coordinates are reduced and satisfy y^2 = x^3 + b. In rare cases, it
  // returns false although they do. A backend may lack this function.
  bool (*are_on_curve)(const PointWords<Words>* points, std::size_t count,
                       const std::uint64_t* b) = nullptr;
};

extern const AdditionKernel<kFqWords> kAvx2FmaG1Addition, kAvx512FG1Addition, kAvx512IfmaG1Addition,
    kSimd128G1Addition, kRelaxedG1Addition;
extern const AdditionKernel<kFq2Words> kAvx2FmaG2Addition, kAvx512FG2Addition,
    kAvx512IfmaG2Addition, kSimd128G2Addition, kRelaxedG2Addition;

}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
