#include "prover/math/msm/uniform/masks.h"

#include <bit>
#include <numeric>

#include "prover/math/msm/bucket_adder.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/random/chacha.h"

namespace zkp::prover::math::inline ZKP_CURVE {

Masks::Masks(std::size_t count, const Fr& factor)
    : log2_(static_cast<std::size_t>(std::bit_width(std::max<std::size_t>(count, 1) - 1) + 1) / 2),
      tables_(std::size_t{2} << log2_),
      shuffle_(std::size_t{1} << log2_) {
  constexpr std::array<std::uint8_t, ChaCha::kSeedBytes> kPublicSeed = {};
  ChaCha pattern(kPublicSeed);
  for (Uint256& entry : tables_.reveal_mutable()) entry = (pattern.draw_scalar() * factor).limb;
  for (std::uint32_t i = 0; i < shuffle_.size(); ++i) {
    shuffle_[i] = i;
    std::swap(shuffle_[i], shuffle_[pattern.next_u32() % (i + 1)]);
  }
}

// Each slice of the runs adds up the points of each entry, and multiplies these sums by the entries.
template <class Params>
base::Result<JacobianPoint<Params>> Masks::times(base::UnalignedSpan<AffinePoint<Params>> points,
                                                 std::span<const std::uint32_t> indices,
                                                 const Job& job) const {
  constexpr std::size_t kMinRuns = 128, kRunsAtOnce = 32;
  const std::size_t run = shuffle_.size(), chunk = kRunsAtOnce * run;
  const std::size_t slice =
      run * std::max(kMinRuns, indices.size() / run / parallel::thread_count() + 1);
  std::vector<base::Result<JacobianPoint<Params>>> parts(
      (indices.size() + slice - 1) / slice, base::Error{base::ErrorCode::cancelled, "cancelled"});
  parallel::for_chunks(indices.size(), slice, [&](std::size_t begin, std::size_t end) {
    std::vector<AffinePoint<Params>> sums(2 * run), addends;
    std::vector<std::uint32_t> start(2 * run + 1);
    std::vector<Entry> entries;
    BucketAdder<Params> adder(job.kernels);
    for (std::size_t first = begin; first < end && !job.stop.stop_requested(); first += chunk) {
      addends.resize(std::min(chunk, end - first));
      entries.resize(2 * addends.size());
      std::ranges::fill(start, 0);
      for (std::size_t i = 0; i < addends.size(); ++i) {
        addends[i] = points[indices[first + i]];
        for (const std::size_t entry : entries_of(first + i)) ++start[entry];
      }
      std::partial_sum(start.begin(), start.end(), start.begin());
      for (Entry i = 0; i < addends.size(); ++i) {
        for (const std::size_t entry : entries_of(first + i)) entries[--start[entry]] = i;
      }
      adder.add_entries(start, entries, addends, sums, first == begin);
    }
    parts[begin / slice] = msm(sums, tables_.reveal(), job.kernels, {.stop = job.stop});
  });
  auto total = JacobianPoint<Params>::infinity();
  for (const auto& part : parts) {
    if (!part.ok()) return part;
    total = total + *part;
  }
  return total;
}

template base::Result<G1> Masks::times(base::UnalignedSpan<G1Affine>,
                                       std::span<const std::uint32_t>, const Job&) const;
template base::Result<G2> Masks::times(base::UnalignedSpan<G2Affine>,
                                       std::span<const std::uint32_t>, const Job&) const;

}  // namespace zkp::prover::math::inline ZKP_CURVE
