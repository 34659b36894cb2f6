#include "prover/math/points/curve_check.h"

#include <bit>
#include <optional>

#include "prover/math/points/array_arithmetic.h"
#include "prover/math/points/batch_adder.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

bool is_reduced(const Fq& value) { return less_than(value.limb, Fq::kModulus); }
bool is_reduced(const Fq2& value) { return is_reduced(value.c0) && is_reduced(value.c1); }

// Collects the coordinates of the points that are not infinity, and counts them. Returns nothing if
// a coordinate is not reduced. It is not inlined, because a WebAssembly engine would otherwise
// optimise all of its caller for this loop.
template <class Params, class Arithmetic = ArrayArithmetic<typename Params::Coordinate>>
[[gnu::noinline]] std::optional<std::size_t> copy_finite(
    base::UnalignedSpan<AffinePoint<Params>> points, typename Arithmetic::Array& x,
    typename Arithmetic::Array& y) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < points.size(); ++i) {
    const AffinePoint<Params> point = points[i];
    if (point.is_infinity()) continue;
    if (!is_reduced(point.x) || !is_reduced(point.y)) return std::nullopt;
    Arithmetic::set(x, count, point.x);
    Arithmetic::set(y, count++, point.y);
  }
  return count;
}

template <class Params>
bool check_with_arrays(base::UnalignedSpan<AffinePoint<Params>> points, const Kernels& kernels) {
  using Arithmetic = ArrayArithmetic<typename Params::Coordinate>;
  auto x = Arithmetic::make(points.size()), y = x, cube = x;
  const std::optional<std::size_t> count = copy_finite(points, x, y);
  if (!count) return false;
  Arithmetic arithmetic(kernels, *count);
  arithmetic.square(cube, x, *count);
  arithmetic.multiply(cube, cube, x, *count);
  arithmetic.square(y, y, *count);
  arithmetic.subtract(y, y, cube, *count);
  const auto b = Params::b();
  for (std::size_t i = 0; i < *count; ++i) {
    if (Arithmetic::get(y, i) != b) return false;
  }
  return true;
}

// Copies the finite points without a branch, because in many keys half of them are infinity.
template <class Params, std::size_t Words>
bool check_with_kernel(base::UnalignedSpan<AffinePoint<Params>> points,
                       const kernels::AdditionKernel<Words>& kernel) {
  constexpr std::size_t kAtOnce = 128;
  using Point = kernels::PointWords<Words>;
  const auto all = base::UnalignedSpan<Point>::from_bytes(points.bytes());
  const auto b = std::bit_cast<std::array<std::uint64_t, Words>>(Params::b());
  std::array<Point, kAtOnce> finite;  // NOLINT(cppcoreguidelines-pro-type-member-init)
  for (std::size_t next = 0; next < all.size();) {
    std::size_t count = 0;
    for (; count < kAtOnce && next < all.size(); ++next) {
      const Point point = all[next];
      finite[count] = point;
      std::uint64_t bits = 0;
      for (const std::uint64_t word : point.word) bits |= word;
      count += unsigned{bits != 0};
    }
    if (!kernel.are_on_curve(finite.data(), count, b.data())) return false;
  }
  return true;
}

}  // namespace

template <class Params>
bool are_surely_on_curve(base::UnalignedSpan<AffinePoint<Params>> points, const Kernels& kernels) {
#if defined(__x86_64__)
  const auto* const kernel = addition_kernel<Params>(kernels);
  if (kernel != nullptr && kernel->are_on_curve != nullptr)
    return check_with_kernel(points, *kernel);
#endif
  return check_with_arrays(points, kernels);
}

template bool are_surely_on_curve(base::UnalignedSpan<G1Affine>, const Kernels&);
template bool are_surely_on_curve(base::UnalignedSpan<G2Affine>, const Kernels&);

}  // namespace zkp::prover::math::inline ZKP_CURVE
