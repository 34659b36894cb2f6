// Precomputed multiples would save additions for four times the memory, so only prepared keys have
// them (table_msm.h).
#include "prover/math/msm/msm.h"

#include "base/os/large_pages.h"
#include "base/os/pages.h"
#include "base/scratch.h"
#include "prover/math/msm/fill_buckets.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/endomorphism.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

// Consecutive windows form blocks with about this many digits in all, so that the batches are full.
constexpr std::size_t kBlockEntries = 32768;

// The points are copied and processed in chunks of this many, which take 8 MiB.
template <class Affine>
constexpr std::size_t kChunkPoints = (std::size_t{8} << 20) / sizeof(Affine);

// Eisenstein digits need three copies of each point. Beyond this many points, copying and cache
// misses take the time that they save. The longer additions of a larger field move that limit.
template <class Affine>
constexpr std::size_t kMaxEisensteinTerms = kChunkPoints<Affine> / (Fq::kWords > 4 ? 1 : 5);

template <class Affine>
DigitChoice with_limit(DigitChoice digits) {
  digits.max_eisenstein_terms = kMaxEisensteinTerms<Affine>;
  return digits;
}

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
// 2012, section 4), or with those of eisenstein_digits.h. Points are read in the order of the buckets, once per window, so they are
// copied to a chunk that fits into the L3 cache. Groups of buckets are the unit of parallel work.
template <class Params>
class Pippenger {
 public:
  using Affine = AffinePoint<Params>;
  using Point = JacobianPoint<Params>;

  Pippenger(const Bases<Params>& points, std::span<const Uint256> scalars, MsmBuffers& buffers,
            const MsmOptions& options)
      : points_(points),
        scalars_(
            scalars,
            [&points, &options](std::size_t i) {
              return options.stop.stop_requested() || points[i].is_infinity();
            },
            with_limit<Affine>(options.digits)),
        buffers_(buffers),
        chunk_size_(std::min(scalars_.terms().size(), kChunk) +
                    (scalars_.copies() - 1) * std::min(scalars_.long_term_count(), kChunk)),
        chunk_(chunk_size_ * sizeof(Affine)),
        options_(options),
        block_(std::clamp(kBlockEntries / (scalars_.long_term_count() + 1), std::size_t{1},
                          scalars_.window_count())),
        buckets_(has_one_chunk() ? 0 : scalars_.first_bucket(scalars_.window_count())),
        by_weight_(scalars_.eisenstein() != nullptr
                       ? EisensteinDigits::kHalfBits + 2
                       : scalars_.windows().count * scalars_.windows().bits) {}

  base::Result<Point> run() {
    base::ask_for_large_pages(chunk_.data(), chunk().size_bytes());
    if (chunk().size_bytes() < base::kLargeBlockBytes)
      base::ask_for_pages_now(chunk_.data(), chunk().size_bytes());
    for (std::size_t term = 0; term < scalars_.terms().size(); term += kChunk) {
      if (options_.stop.stop_requested()) break;
      const std::size_t count = std::min(kChunk, scalars_.terms().size() - term);
      scalars_.begin_chunk(term, count);
      copy_points(term, count);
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

  [[nodiscard]] std::span<Affine> chunk() const {
    return {static_cast<Affine*>(chunk_.data()), chunk_size_};
  }

  void copy_points(std::size_t first_term, std::size_t count) {
    constexpr std::size_t kCopiedAtOnce = 1024;
    const std::span<const Entry> terms = scalars_.terms().subspan(first_term, count);
    const std::size_t longs = std::max(scalars_.long_term_count(), first_term) - first_term;
    const std::size_t tripled = scalars_.eisenstein() != nullptr ? longs : 0;
    parallel::for_chunks(count, kCopiedAtOnce, [&](std::size_t begin, std::size_t end) {
      Affine* out = &chunk()[begin + 2 * std::min(begin, tripled)];
      for (std::size_t i = begin; i < end; ++i) {
        Affine point = points_[terms[i] & ~kNegative];
        const Affine both[] = {point, -point};  // A branch would be mispredicted.
        point = both[terms[i] >> 31];
        *out++ = point;
        if (i >= tripled) continue;
        const Affine rotated = times_lambda(point);
        *out++ = rotated;
        *out++ = {-(point.x + rotated.x), point.y};  // The three cube roots of 1 add up to 0.
      }
    });
  }

  template <class Work>
  void for_blocks(const Work& work) {
    const std::size_t count = (scalars_.window_count() + block_ - 1) / block_;
    parallel::for_each(count, [&](std::size_t block) {
      if (!options_.stop.stop_requested()) work(block);
    });
  }
  [[nodiscard]] std::size_t windows_of_block(std::size_t block) const {
    return std::min(block_, scalars_.window_count() - block * block_);
  }

  // If there is only one chunk, a block needs its buckets only while a thread works on it.
  [[nodiscard]] bool has_one_chunk() const { return scalars_.terms().size() <= kChunk; }
  [[nodiscard]] std::span<Affine> buckets_of_block(std::size_t block) const {
    const std::size_t first = scalars_.first_bucket(block * block_);
    const std::size_t count =
        scalars_.first_bucket(block * block_ + windows_of_block(block)) - first;
    if (has_one_chunk()) return buffers_.empty_buckets<Params>(count);
    return buckets_.values().subspan(first, count);
  }

  [[nodiscard]] FillOptions fill_options(bool empty) const {
    return {buffers_, options_.stop, empty, scalars_.terms().size() * scalars_.window_count()};
  }

  // Adds the points of the chunk that begins with this term to the buckets of the block's windows.
  void add_chunk(std::size_t block, std::size_t first_term) {
    SortedEntries& sorted = buffers_.sorted.local();
    scalars_.sort(block * block_, windows_of_block(block), sorted);
    const std::span<Affine> buckets = buckets_of_block(block);
    fill_buckets<Params>(buckets, sorted.start(), sorted.entries.reveal(), chunk(),
                         fill_options(first_term == 0));
    if (first_term + kChunk < scalars_.terms().size()) return;
    if (scalars_.eisenstein() == nullptr) return sum_buckets(block, buckets);
    sum_eisenstein_buckets(block, buckets, sorted);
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

  // Adds up the buckets that have the same u, and those that have the same v. That leaves two short
  // rows for each window, in which element k has the factor k + 1.
  void sum_eisenstein_buckets(std::size_t block, std::span<const Affine> buckets,
                              SortedEntries& sorted) {
    const auto windows =
        scalars_.eisenstein()->windows().subspan(block * block_, windows_of_block(block));
    const std::size_t log = windows.front().table->bits - 1, rows = 2 * windows.size();
    list_filled_buckets(windows, buckets, sorted);
    base::SecretVector<Affine> lines(rows << log);
    fill_buckets<Params>(lines.reveal_mutable(), sorted.start(), sorted.entries.reveal(), buckets,
                         fill_options(true));
    const base::SecretVector<Affine> sums =
        buffers_.adder<Params>().sum_by_bits(lines.reveal(), log);
    for (std::size_t i = 0; i < windows.size(); ++i) {
      // This is bit k of U + (1 + w) V, where 1 + w = -w^2.
      const auto sum_of = [&](std::size_t k) {
        const Affine* const pair = &sums.reveal()[k * rows + 2 * i];
        return Point::from_affine(pair[0]) + -times_lambda(times_lambda(pair[1]));
      };
      Point* const weight = &by_weight_.reveal_mutable()[windows[i].position];
      for (std::size_t k = 0; k + 1 < windows[i].table->bits; ++k) weight[k] = sum_of(k);
      weight[0] = weight[0] + sum_of(log);
    }
  }

  // Makes the entries of those rows, each as long as the rows of the first, widest window.
  static void list_filled_buckets(std::span<const EisensteinDigits::Window> windows,
                                  std::span<const Affine> buckets, SortedEntries& sorted) {
    const std::size_t row_length = std::size_t{1} << (windows.front().table->bits - 1);
    sorted.reset(2 * buckets.size(), 2 * windows.size() * row_length);
    Entry* const entries = sorted.entries.reveal_mutable().data();
    std::uint32_t* start = sorted.starts.reveal_mutable().data();
    std::uint32_t count = 0, first_bucket = 0;
    for (const auto [position, table] : windows) {
      const std::size_t own_length = std::size_t{1} << (table->bits - 1);
      for (std::size_t line = 0; line < 2 * row_length; ++line) {
        *start++ = count;
        if (line % row_length >= own_length) continue;
        const std::size_t list = line / row_length * own_length + line % row_length;
        for (std::size_t i = table->list_start[list]; i < table->list_start[list + 1]; ++i) {
          entries[count] = first_bucket + table->lists[i];
          count += unsigned{!buckets[entries[count]].y.is_zero()};
        }
      }
      first_bucket += table->bucket_count;
    }
    *start = count;
  }

  Bases<Params> points_;
  MsmScalars scalars_;
  MsmBuffers& buffers_;
  // The points of the current chunk of terms. They are on the heap, so that the MSMs of a proof use
  // the same pages.
  std::size_t chunk_size_;
  base::Scratch chunk_;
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
    return Pippenger<Params>(points, scalars, *options.buffers, options).run();
  }
  MsmBuffers buffers(kernels);
  return Pippenger<Params>(points, scalars, buffers, options).run();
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

template <class Affine>
MsmPlan plan_msm(std::span<const Uint256> scalars, DigitChoice digits) {
  const MsmScalars planned(scalars, [](std::size_t) { return false; }, with_limit<Affine>(digits));
  const DigitChoice chosen = planned.eisenstein() != nullptr
                                 ? DigitChoice{0, planned.window_count() - 1}
                                 : DigitChoice{planned.windows().bits, 0};
  return {chosen, planned.cost().additions, planned.cost().total};
}

template <class Params>
std::uint64_t msm_memory_bytes(std::size_t point_count) {
  using Affine = AffinePoint<Params>;
  const Windows windows = MsmScalars::windows_for(point_count);
  const std::size_t kept_windows = point_count > kChunkPoints<Affine> ? windows.count : 0;
  // Even a large MSM has Eisenstein digits if few of its scalars are long.
  const std::size_t tripled = std::min(point_count, kMaxEisensteinTerms<Affine>);
  return point_count * sizeof(Entry) +
         std::min(point_count, kChunkPoints<Affine>) *
             (windows.count * sizeof(std::int32_t) + sizeof(Affine)) +
         (kept_windows * windows.buckets() + 2 * tripled) * sizeof(Affine);
}
std::uint64_t msm_buffer_bytes(std::size_t point_count) {
  const std::size_t sorted = std::clamp(point_count, kBlockEntries, kChunkPoints<G1Affine>);
  const std::size_t buckets = MsmScalars::windows_for(point_count).buckets();
  // A block of Eisenstein digits has about a third as many buckets as entries.
  const std::size_t in_block =
      std::min(kBlockEntries, EisensteinDigits::kMaxWindows * point_count) / 3;
  const std::size_t kept_buckets =
      std::max(point_count <= kChunkPoints<G1Affine> ? buckets : 0, in_block);
  // A BucketAdder has the sums of a window, and lists that are about as large as the buckets.
  const std::size_t sums = 3 * buckets / 2 + std::min(buckets, kBlockEntries / 3) + in_block / 2;
  return (sums + kept_buckets) * (sizeof(G1Affine) + sizeof(G2Affine)) + sorted * sizeof(Entry);
}
template MsmPlan plan_msm<G1Affine>(std::span<const Uint256>, DigitChoice);
template MsmPlan plan_msm<G2Affine>(std::span<const Uint256>, DigitChoice);
template std::uint64_t msm_memory_bytes<G1Params>(std::size_t);
template std::uint64_t msm_memory_bytes<G2Params>(std::size_t);

}  // namespace zkp::prover::math::inline ZKP_CURVE
