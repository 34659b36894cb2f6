#include <atomic>
#include <numeric>

#include "prover/math/msm/bucket_adder.h"
#include "prover/math/pairing/subgroup.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/parallel/per_thread.h"

// This file implements all_in_subgroup() of pairing/subgroup.h for BLS12-381.
//
// The cofactors have small prime factors, so a random linear combination would hide a point's
// component outside the subgroup in a third of all trials. Instead, each round adds each point to a
// random bucket, with a random sign, and then all buckets must be in the subgroup. Whatever the
// other points do, at most one bucket and one sign hide a given point, because no point has order
// 2. The buckets of all rounds are fewer than the points, and are checked in the same way.
namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// One level of the recursion misses a point with a probability of at most 2^-kLevelBits. There are
// at most four levels.
constexpr std::size_t kLevelBits = 132;
// The first level takes this many points at once, which limits its memory.
constexpr std::size_t kMaxPointsAtOnce = std::size_t{1} << 16;
// is_in_subgroup() takes about as long as this many additions in a batch.
constexpr std::size_t kSingleCost = 200;

// Each round draws this many bits for a point: its sign, and its bucket.
struct RoundBits {
  std::size_t bits;

  [[nodiscard]] constexpr std::size_t count() const { return (kLevelBits + bits - 1) / bits; }
  [[nodiscard]] constexpr std::size_t buckets() const { return std::size_t{1} << (bits - 1); }
};

// The cheapest way to check some points, and its cost in additions. Without bits, each point is
// checked alone.
struct CheckPlan {
  RoundBits rounds;
  std::size_t cost;
};
CheckPlan plan_check(std::size_t count) {
  CheckPlan best = {{0}, count * kSingleCost};
  for (RoundBits rounds{2}; 4 * rounds.count() * rounds.buckets() <= count; ++rounds.bits) {
    const std::size_t cost =
        rounds.count() * count + plan_check(rounds.count() * rounds.buckets()).cost;
    if (cost < best.cost) best = {rounds, cost};
  }
  return best;
}

// Bit 0 of draws[i] is the sign of points[i], and the next bits are its bucket.
template <class Params>
void fill_round(std::span<const AffinePoint<Params>> points, std::span<const std::uint16_t> draws,
                std::span<AffinePoint<Params>> buckets, BucketAdder<Params>& adder) {
  const auto bucket_of = [&](std::size_t i) { return draws[i] / 2U & (buckets.size() - 1); };
  std::vector<std::uint32_t> start(buckets.size() + 1);
  for (std::size_t i = 0; i < points.size(); ++i) ++start[bucket_of(i)];
  std::partial_sum(start.begin(), start.end(), start.begin());
  std::vector<Entry> entries(points.size());
  for (Entry i = 0; i < points.size(); ++i)
    entries[--start[bucket_of(i)]] = i | draws[i] % 2U * kNegative;
  // An eighth of the buckets at a time needs less memory, and still makes large batches.
  const std::size_t step =
      points.size() > kMaxPointsAtOnce / 8 ? (buckets.size() + 7) / 8 : buckets.size();
  for (std::size_t first = 0; first < buckets.size(); first += step) {
    adder.add_entries(std::span(start).subspan(first, step + 1), entries, points,
                      buckets.subspan(first, step), true);
  }
}

template <class Params>
bool are_all_in_subgroup(std::span<const AffinePoint<Params>> points, base::Random& random,
                         parallel::PerThread<BucketAdder<Params>>& adders) {
  for (; points.size() > kMaxPointsAtOnce; points = points.subspan(kMaxPointsAtOnce)) {
    if (!are_all_in_subgroup(points.first(kMaxPointsAtOnce), random, adders)) return false;
  }
  const RoundBits rounds = plan_check(points.size()).rounds;
  if (rounds.bits == 0) {
    std::atomic<bool> all = true;
    parallel::for_each(points.size(), [&](std::size_t i) {
      if (!is_in_subgroup(points[i])) all = false;
    });
    return all;
  }
  std::vector<std::uint16_t> draws(rounds.count() * points.size());
  random.fill({reinterpret_cast<std::uint8_t*>(draws.data()), draws.size() * sizeof(draws[0])});
  std::vector<AffinePoint<Params>> sums(rounds.count() * rounds.buckets());
  parallel::for_each(rounds.count(), [&](std::size_t round) {
    fill_round<Params>(points, std::span(draws).subspan(round * points.size(), points.size()),
                       std::span(sums).subspan(round * rounds.buckets(), rounds.buckets()),
                       adders.local());
  });
  return are_all_in_subgroup<Params>(sums, random, adders);
}

}  // namespace

template <class Params>
bool all_in_subgroup(std::span<const AffinePoint<Params>> points, base::Random& random,
                     const Kernels& kernels) {
  parallel::PerThread<BucketAdder<Params>> adders(std::cref(kernels));
  return are_all_in_subgroup(points, random, adders);
}

template bool all_in_subgroup(std::span<const G1Affine>, base::Random&, const Kernels&);
template bool all_in_subgroup(std::span<const G2Affine>, base::Random&, const Kernels&);

}  // namespace zkp::prover::math::inline ZKP_CURVE
