#include "prover/math/msm/fill_buckets.h"

#include <mutex>

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// The entries of one task: several consecutive buckets, or a part of one large bucket.
struct Group {
  std::uint32_t first_bucket, bucket_count, first_entry, entry_count;
};
std::vector<Group> groups_of(std::span<const std::uint32_t> start, std::uint32_t max) {
  std::vector<Group> groups;
  Group group{0, 0, start[0], 0};
  const auto end_before = [&](std::uint32_t bucket) {
    if (group.entry_count > 0) groups.push_back(group);
    group = {bucket, 0, start[bucket], 0};
  };
  for (std::uint32_t bucket = 0; bucket + 1 < start.size(); ++bucket) {
    const std::uint32_t count = start[bucket + 1] - start[bucket];
    if (group.entry_count + count > max) end_before(bucket);
    if (count > max) {
      for (std::uint32_t first = 0; first < count; first += max) {
        groups.push_back({bucket, 1, start[bucket] + first, std::min(max, count - first)});
      }
      end_before(bucket + 1);
    } else {
      ++group.bucket_count;
      group.entry_count += count;
    }
  }
  if (group.entry_count > 0) groups.push_back(group);
  return groups;
}

// Large tasks have fewer batches that are not full. Small ones let many threads finish at about the
// same time.
std::uint32_t entries_of_group(std::size_t msm_entries) {
  constexpr std::size_t kMin = 8192, kMax = 65536, kGroupsPerThread = 8;
  return static_cast<std::uint32_t>(
      std::clamp(msm_entries / (kGroupsPerThread * parallel::thread_count()), kMin, kMax));
}

}  // namespace

template <class Params>
void fill_buckets(std::span<AffinePoint<Params>> buckets, std::span<const std::uint32_t> start,
                  std::span<const Entry> entries, std::span<const AffinePoint<Params>> points,
                  const FillOptions& options) {
  std::mutex bucket_mutex;
  const auto add_group = [&](const Group& group) {
    BucketAdder<Params>& adder = options.buffers.adder<Params>();
    if (group.bucket_count != 1) {
      adder.add_entries(start.subspan(group.first_bucket, group.bucket_count + 1), entries, points,
                        buckets.subspan(group.first_bucket, group.bucket_count), options.empty);
      return;
    }
    // Other tasks may add to the same bucket.
    const std::uint32_t part[] = {group.first_entry, group.first_entry + group.entry_count};
    AffinePoint<Params> sum;
    adder.add_entries(part, entries, points, {&sum, 1}, true);
    const std::scoped_lock lock(bucket_mutex);
    AffinePoint<Params>& bucket = buckets[group.first_bucket];
    bucket = (JacobianPoint<Params>::from_affine(bucket) + sum).to_affine();
  };
  const std::vector<Group> groups = groups_of(start, entries_of_group(options.msm_entries));
  parallel::isolate([&] {
    parallel::for_each(groups.size(), [&](std::size_t i) {
      if (!options.stop.stop_requested()) add_group(groups[i]);
    });
  });
}

template void fill_buckets(std::span<G1Affine>, std::span<const std::uint32_t>,
                           std::span<const Entry>, std::span<const G1Affine>, const FillOptions&);
template void fill_buckets(std::span<G2Affine>, std::span<const std::uint32_t>,
                           std::span<const Entry>, std::span<const G2Affine>, const FillOptions&);

}  // namespace zkp::prover::math::inline ZKP_CURVE
