// Endomorphisms (GLV, GLS) are not used: they halve the bits but double the points, and save at
// most 6 % for 2^16 points in G1. Precomputed multiples save 13 % of the additions for four times
// the memory, so only prepared keys have them (table_msm.h).
#include "prover/math/msm/msm.h"

#include "base/os/large_array.h"
#include "prover/math/msm/fill_buckets.h"
#include "prover/math/parallel/loops.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

// Consecutive windows form blocks with about this many digits in all, so that the batches are full.
constexpr std::size_t kBlockEntries = 32768;

// The points are copied and processed in chunks of this many, which take 8 MiB.
template <class Affine>
constexpr std::size_t kChunkPoints = (std::size_t{8} << 20) / sizeof(Affine);

// An MSM with fewer points uses straus(), because inversions would dominate its small batches.
constexpr std::size_t kFewPoints = 64;

// Finds the point that a scalar multiplies.
template <class Params>
struct Bases {
  base::StridedSpan<AffinePoint<Params>> points;
  std::span<const std::uint32_t> indices;

  [[nodiscard]] std::size_t size() const {
    return indices.empty() ? points.size() : indices.size();
  }
  AffinePoint<Params> operator[](std::size_t i) const {
    return points[indices.empty() ? i : indices[i]];
  }
};

// Runs double-and-add with one chain of doublings for all points (Straus 1964).
template <class Params>
JacobianPoint<Params> straus(const Bases<Params>& points, std::span<const Uint256> scalars) {
  base::SecretVector<SignedScalar> signed_scalars(scalars.size());
  const std::span<SignedScalar> multiples = signed_scalars.reveal_mutable();
  std::ranges::transform(scalars, multiples.begin(), signed_of);
  std::size_t bits = 0;
  for (const SignedScalar& multiple : multiples) bits = std::max(bits, multiple.bits);
  auto total = JacobianPoint<Params>::infinity();
  while (bits-- > 0) {
    total = total.doubled();
    for (std::size_t i = 0; i < points.size(); ++i) {
      if (!bit_of(multiples[i].magnitude, bits)) continue;
      total = total + (multiples[i].negative ? -points[i] : points[i]);
    }
  }
  return total;
}

// Implements Pippenger's bucket method with signed digits (Bernstein, Doumen, Lange, Oosterwijk
// 2012, section 4). Points are read in the order of the buckets, once per window, so they are
// copied to a chunk that fits into the L3 cache. Groups of buckets are the unit of parallel work.
template <class Params>
class Msm {
 public:
  using Affine = AffinePoint<Params>;
  using Point = JacobianPoint<Params>;

  Msm(const Bases<Params>& points, std::span<const Uint256> scalars, MsmBuffers& buffers,
      const MsmOptions& options)
      : points_(points),
        scalars_(
            scalars,
            [&points, &options](std::size_t i) {
              return options.stop.stop_requested() || points[i].is_infinity();
            },
            options.window_bits),
        buffers_(buffers),
        chunk_(std::min(scalars_.terms().size(), kChunk)),
        options_(options),
        block_(std::clamp(kBlockEntries / (scalars_.long_term_count() + 1), std::size_t{1},
                          scalars_.windows().count)),
        buckets_(has_one_chunk() ? 0 : scalars_.windows().count * scalars_.windows().buckets()),
        by_weight_(scalars_.windows().count * scalars_.windows().bits) {}

  base::Result<Point> run() {
    for (std::size_t term = 0; term < scalars_.terms().size(); term += kChunk) {
      if (options_.stop.stop_requested()) break;
      const std::size_t count = std::min(kChunk, scalars_.terms().size() - term);
      scalars_.begin_chunk(term, count);
      copy_points(scalars_.terms().subspan(term, count));
      for_blocks([&](std::size_t block) { add_chunk(block, term); });
      if (options_.progress && term + count < scalars_.terms().size()) options_.progress(count);
    }
    if (options_.stop.stop_requested()) return Error{ErrorCode::cancelled, "msm: cancelled"};
    Point total = Point::infinity();
    for (std::size_t i = by_weight_.size(); i-- > 0;) {
      total = total.doubled() + by_weight_.reveal()[i];
    }
    return total;
  }

 private:
  static constexpr std::size_t kChunk = kChunkPoints<Affine>;

  void copy_points(std::span<const Entry> terms) {
    constexpr std::size_t kCopiedAtOnce = 4096;
    parallel::for_chunks(terms.size(), kCopiedAtOnce, [&](std::size_t begin, std::size_t end) {
      for (std::size_t i = begin; i < end; ++i) {
        const Affine point = points_[terms[i] & ~kNegative];
        chunk_.values()[i] = (terms[i] & kNegative) != 0 ? -point : point;
      }
    });
  }

  template <class Work>
  void for_blocks(const Work& work) {
    const std::size_t count = (scalars_.windows().count + block_ - 1) / block_;
    parallel::for_each(count, [&](std::size_t block) {
      if (!options_.stop.stop_requested()) work(block);
    });
  }
  [[nodiscard]] std::size_t windows_of_block(std::size_t block) const {
    return std::min(block_, scalars_.windows().count - block * block_);
  }

  // If there is only one chunk, a block needs its buckets only while a thread works on it.
  [[nodiscard]] bool has_one_chunk() const { return scalars_.terms().size() <= kChunk; }
  [[nodiscard]] std::span<Affine> buckets_of_block(std::size_t block) const {
    const std::size_t buckets = scalars_.windows().buckets();
    const std::size_t count = windows_of_block(block) * buckets;
    if (has_one_chunk()) return buffers_.empty_buckets<Params>(count);
    return buckets_.values().subspan(block * block_ * buckets, count);
  }

  // Adds the points of the chunk that begins with this term to the buckets of the block's windows.
  void add_chunk(std::size_t block, std::size_t first_term) {
    SortedEntries& sorted = buffers_.sorted.local();
    scalars_.sort(block * block_, windows_of_block(block), sorted);
    const std::span<Affine> buckets = buckets_of_block(block);
    fill_buckets<Params>(buckets, sorted.start(), sorted.entries.reveal(), chunk_.values(),
                         {.buffers = buffers_, .stop = options_.stop, .empty = first_term == 0});
    if (first_term + kChunk >= scalars_.terms().size()) sum_buckets(block, buckets);
  }

  // Bucket k of a window holds the sum of the points with the digit k + 1.
  void sum_buckets(std::size_t block, std::span<const Affine> buckets) {
    const std::size_t bits = scalars_.windows().bits;
    const std::size_t window_count = windows_of_block(block);
    const base::SecretVector<Affine> sums = buffers_.adder<Params>().sum_by_bits(buckets, bits - 1);
    const std::span<const Affine> by_bit = sums.reveal();
    for (std::size_t i = 0; i < window_count; ++i) {
      Point* const weight = &by_weight_.reveal_mutable()[(block * block_ + i) * bits];
      for (std::size_t k = 0; k + 1 < bits; ++k) {
        weight[k] = Point::from_affine(by_bit[k * window_count + i]);
      }
      weight[0] = weight[0] + by_bit[(bits - 1) * window_count + i];
    }
  }

  Bases<Params> points_;
  MsmScalars scalars_;
  MsmBuffers& buffers_;
  base::LargeArray<Affine> chunk_;  // The points of the current chunk of terms.
  const MsmOptions& options_;
  std::size_t block_;  // A block has this many windows.
  base::LargeArray<Affine> buckets_;
  base::SecretVector<Point> by_weight_;  // The result is the sum of 2^i * by_weight_[i].
};

template <class Params>
base::Result<JacobianPoint<Params>> run_msm(const Bases<Params>& points,
                                            std::span<const Uint256> scalars,
                                            const Kernels& kernels, const MsmOptions& options) {
  ZKP_ASSERT(points.size() == scalars.size());
  if (options.stop.stop_requested()) return Error{ErrorCode::cancelled, "msm: cancelled"};
  if (points.size() < kFewPoints) return straus<Params>(points, scalars);
  if (options.buffers != nullptr) {
    return Msm<Params>(points, scalars, *options.buffers, options).run();
  }
  MsmBuffers buffers(kernels);
  return Msm<Params>(points, scalars, buffers, options).run();
}

}  // namespace

base::Result<G1> msm(base::StridedSpan<G1Affine> points, std::span<const Uint256> scalars,
                     const Kernels& kernels, const MsmOptions& options) {
  return run_msm<G1Params>({points, options.indices}, scalars, kernels, options);
}

base::Result<G2> msm(base::StridedSpan<G2Affine> points, std::span<const Uint256> scalars,
                     const Kernels& kernels, const MsmOptions& options) {
  return run_msm<G2Params>({points, options.indices}, scalars, kernels, options);
}

double msm_cost(std::size_t count) { return count == 0 ? 0 : MsmScalars::cost_for(count).total; }

MsmPlan plan_msm(std::span<const Uint256> scalars, std::size_t window_bits) {
  const MsmScalars planned(scalars, [](std::size_t) { return false; }, window_bits);
  return {planned.windows().bits, planned.cost().additions, planned.cost().total};
}

template <class Params>
std::uint64_t msm_memory_bytes(std::size_t point_count) {
  using Affine = AffinePoint<Params>;
  const Windows windows = MsmScalars::windows_for(point_count);
  const std::size_t kept_windows = point_count > kChunkPoints<Affine> ? windows.count : 0;
  return point_count * sizeof(Entry) +
         std::min(point_count, kChunkPoints<Affine>) *
             (windows.count * sizeof(std::int32_t) + sizeof(Affine)) +
         kept_windows * windows.buckets() * sizeof(Affine);
}
std::uint64_t msm_buffer_bytes(std::size_t point_count) {
  const std::size_t sorted = std::clamp(point_count, kBlockEntries, kChunkPoints<G1Affine>);
  const std::size_t buckets = MsmScalars::windows_for(point_count).buckets();
  const std::size_t kept_buckets = point_count <= kChunkPoints<G1Affine> ? buckets : 0;
  // A BucketAdder holds either the sums of a group or the sums of a window.
  const std::size_t sums = std::max(kMaxGroupEntries, 3 * buckets / 2);
  return (sums + kept_buckets) * (sizeof(G1Affine) + sizeof(G2Affine)) + sorted * sizeof(Entry);
}
template std::uint64_t msm_memory_bytes<G1Params>(std::size_t);
template std::uint64_t msm_memory_bytes<G2Params>(std::size_t);

}  // namespace zkp::prover::math::inline ZKP_CURVE
