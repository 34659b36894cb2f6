#pragma once

#include "prover/math/kernels/addition_kernels.h"
#include "prover/math/kernels/lanes/lanes.h"

// This header cuts a batch of additions into groups with one addition for each lane. Only the files
// of SIMD backends may include it.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// Returns all lanes for a secret batch, and otherwise none. The kernels combine this mask with the
// condition of each branch, so that the branch goes the same way for all secrets.
template <class Point>
ZKP_LANES Mask secret_lanes(const Additions<Point>& batch) {
  return batch.are_secret ? ~Mask{} : Mask{};
}

// Pads the last, incomplete group of a batch with additions of infinity to infinity. A batch that
// cannot have those repeats an addition.
template <class Point>
struct Padded {
  const Point* a[kLanes];
  const Point* b[kLanes];
  Point* out[kLanes];
  std::uint8_t negate[kLanes];
  Point nowhere;

  Padded(const Additions<Point>& rest, bool must_be_finite) {
    static constexpr Point kInfinity{};
    const bool repeats = must_be_finite && rest.count > 0;
    for (std::size_t i = 0; i < kLanes; ++i) {
      const bool there = i < rest.count;
      a[i] = there ? rest.a[i] : repeats ? rest.a[0] : &kInfinity;
      b[i] = there ? rest.b[i] : repeats ? rest.b[0] : &kInfinity;
      out[i] = there ? rest.out[i] : &nowhere;
      negate[i] = there ? rest.negate[i] : 0;
    }
  }
  Additions<Point> additions() { return {a, b, out, negate, kLanes}; }
};

// Returns the additions that share a vector with addition number index * kLanes.
template <class Point>
ZKP_LANES Additions<Point> group_of(const Additions<Point>& batch, std::size_t index) {
  const std::size_t first = index * kLanes;
  return {batch.a + first, batch.b + first, batch.out + first, batch.negate + first,
          batch.count - first < kLanes ? batch.count - first : kLanes};
}

template <class Point>
ZKP_LANES void prefetch_group(const Point* const* points, std::size_t count, std::size_t index) {
  const auto prefetch_point = [&](std::size_t i) ZKP_INLINED {
    // Points are aligned to half of a cache line at least, so these are all of their lines.
    for (std::size_t line = 0; line < sizeof(Point); line += 64)
      __builtin_prefetch(reinterpret_cast<const char*>(points[i]) + line);
  };
  if ((index + 1) * kLanes <= count) {
    for (std::size_t i = 0; i < kLanes; ++i) prefetch_point(index * kLanes + i);
  } else {
    for (std::size_t i = index * kLanes; i < count; ++i) prefetch_point(i);
  }
}

// Call this before each group. It asks for each point twice, because a processor can drop a
// prefetch whose page is not in its TLB. On Zen 3, the second one saves 5 % of an MSM.
template <class Point>
ZKP_LANES void prefetch(const Point* const* points, std::size_t count, std::size_t index) {
  constexpr std::size_t kAhead = 4;
  for (std::size_t i = 0; index == 0 && i < 2 * kAhead; ++i) prefetch_group(points, count, i);
  prefetch_group(points, count, index + kAhead);
  prefetch_group(points, count, index + 2 * kAhead);
}
template <class Point>
ZKP_LANES void prefetch(const Additions<Point>& batch, std::size_t index) {
  prefetch(batch.a, batch.count, index);
  prefetch(batch.b, batch.count, index);
}

// Calls visit(i, additions) for each group in turn, and prefetches `points`, which is batch.a or batch.b.
template <class Point, class Visit>
ZKP_LANES void for_groups(const Additions<Point> batch, Padded<Point>& rest,
                          const Point* const* points, const Visit& visit) {
  for (std::size_t i = 0; i * kLanes < batch.count; ++i) {
    prefetch(points, batch.count, i);
    visit(i, i < batch.count / kLanes ? group_of(batch, i) : rest.additions());
  }
}

// Returns whether all lanes add a point to itself, as most steps of a scalar multiplication do.
template <class Point>
ZKP_LANES bool are_doublings(const Additions<Point>& at) {
  for (std::size_t i = 0; i < kLanes; ++i) {
    if (at.a[i] != at.b[i] || at.negate[i] != 0) return false;
  }
  return true;
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
