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

// Pads the last, incomplete group of a batch with additions of infinity to infinity. A secret batch
// cannot have those, and repeats an addition.
template <class Point>
struct Padded {
  const Point* a[kLanes];
  const Point* b[kLanes];
  Point* out[kLanes];
  std::uint8_t negate[kLanes];
  Point nowhere;

  Padded(const Additions<Point>& rest, bool are_secret) {
    static constexpr Point kInfinity{};
    const bool repeats = are_secret && rest.count > 0;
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

// Points are prefetched this many groups before they are needed.
constexpr std::size_t kAhead = 4;

template <class Point>
ZKP_LANES void prefetch(const Additions<Point>& batch, std::size_t first) {
  const std::size_t end = first + kLanes < batch.count ? first + kLanes : batch.count;
  for (std::size_t i = first; i < end; ++i) {
    // Points are aligned to half of a cache line at least, so these are all of their lines.
    for (std::size_t line = 0; line < sizeof(Point); line += 64) {
      __builtin_prefetch(reinterpret_cast<const char*>(batch.a[i]) + line);
      __builtin_prefetch(reinterpret_cast<const char*>(batch.b[i]) + line);
    }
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
