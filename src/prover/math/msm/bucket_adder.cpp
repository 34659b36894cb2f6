#include "prover/math/msm/bucket_adder.h"

#include <algorithm>
#include <bit>
#include <numeric>

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// Returns room for `count` elements, and discards the contents if the buffer must grow. It grows in
// large steps, because new memory must be cleared and old memory wiped.
template <class T>
T* grow_to(std::size_t count, base::SecretVector<T>& buffer) {
  if (buffer.size() < count) {
    const std::size_t step = std::bit_ceil(count) / 8 + 1;
    buffer = {};
    buffer = base::SecretVector<T>((count / step + 1) * step);
  }
  return buffer.reveal_mutable().data();
}

}  // namespace

// Every pass adds the points of each bucket in pairs, so that the additions of a pass are
// independent. After the first pass, n pairs take ceil(log2(n)) more passes. If a bucket has an odd
// number of entries, the last one is added at the end.
template <class Params>
void BucketAdder<Params>::add_entries(std::span<const std::uint32_t> start,
                                      std::span<const Entry> entries,
                                      std::span<const Affine> points, std::span<Affine> buckets,
                                      bool empty) {
  add_pairs(start, entries, points);
  std::size_t passes = 0;
  for (; left_ > unfinished_count_; ++passes) add_pairs_of_buffer();
  const Affine* sum = buffer_.reveal().data();
  for (const Unfinished& finished : unfinished_.reveal().first(unfinished_count_)) {
    Affine& bucket = buckets[finished.bucket];
    if (empty) {
      bucket = *sum++;
    } else {
      adder_.add(&bucket, bucket, *sum++);
    }
  }
  adder_.flush();
  if (passes % 2 != 0) std::swap(buffer_, next_);  // Only the first pass needs the larger buffer.
  for (const std::uint32_t i : order_.reveal().first(bucket_count_)) {
    if ((start[i + 1] - start[i]) % 2 == 0) continue;
    const Entry entry = entries[start[i + 1] - 1];
    const Affine& point = points[entry & ~kNegative];
    if (empty && start[i + 1] - start[i] == 1) {
      buckets[i] = (entry & kNegative) != 0 ? -point : point;
      continue;
    }
    adder_.add(&buckets[i], buckets[i], point, static_cast<std::uint8_t>((entry >> 31) * kNegateB));
  }
  adder_.flush();
}

// Sorts the buckets by counting. All buckets with at least kMaxSize entries count as equally large.
template <class Params>
void BucketAdder<Params>::order_by_size(std::span<const std::uint32_t> start) {
  constexpr std::uint32_t kMaxSize = 64;
  std::array<std::uint32_t, kMaxSize + 2> place{};  // The next position for each size.
  const auto size_of = [&](std::size_t bucket) {
    return std::min(start[bucket + 1] - start[bucket], kMaxSize);
  };
  bucket_count_ = start.size() - 1;
  std::uint32_t* const order = grow_to(bucket_count_, order_);
  for (std::size_t i = 0; i < bucket_count_; ++i) ++place[size_of(i) + 1];
  std::partial_sum(place.begin(), place.end(), place.begin());
  for (std::uint32_t i = 0; i < bucket_count_; ++i) order[place[size_of(i)]++] = i;
}

template <class Params>
void BucketAdder<Params>::add_pairs(std::span<const std::uint32_t> start,
                                    std::span<const Entry> entries,
                                    std::span<const Affine> points) {
  order_by_size(start);
  Unfinished* unfinished = grow_to(bucket_count_, unfinished_);
  Affine* out = grow_to((start.back() - start.front()) / 2, buffer_);
  for (const std::uint32_t bucket : order_.reveal().first(bucket_count_)) {
    const std::uint32_t pairs = (start[bucket + 1] - start[bucket]) / 2;
    if (pairs == 0) continue;
    *unfinished++ = {bucket, pairs};
    const Entry* entry = &entries[start[bucket]];
    for (std::uint32_t i = pairs; i > 0; --i, entry += 2) {
      const auto negate =  // Bit 31 is kNegative.
          static_cast<std::uint8_t>((entry[0] >> 31) * kNegateA | (entry[1] >> 31) * kNegateB);
      adder_.add(out++, points[entry[0] & ~kNegative], points[entry[1] & ~kNegative], negate);
    }
  }
  adder_.flush();
  unfinished_count_ = static_cast<std::size_t>(unfinished - unfinished_.reveal().data());
  left_ = static_cast<std::size_t>(out - buffer_.reveal().data());
}

template <class Params>
void BucketAdder<Params>::add_pairs_of_buffer() {
  const Affine* from = buffer_.reveal().data();
  Affine* out = grow_to((left_ + unfinished_count_) / 2, next_);
  for (auto& [bucket, count] : unfinished_.reveal_mutable().first(unfinished_count_)) {
    for (std::uint32_t i = count / 2; i > 0; --i, from += 2) adder_.add(out++, from[0], from[1]);
    if (count % 2 != 0) *out++ = *from++;
    count = (count + 1) / 2;
  }
  adder_.flush();
  left_ = static_cast<std::size_t>(out - next_.reveal().data());
  std::swap(buffer_, next_);
}

// Step k adds neighbouring buckets, which halves the rows and removes the lowest bit of the
// numbers. The sum for bit k is the sum of the odd buckets before step k. Those are added in pairs
// too, in the same batches as the later steps.
template <class Params>
base::SecretVector<AffinePoint<Params>> BucketAdder<Params>::sum_by_bits(
    std::span<const Affine> buckets, std::size_t log) {
  const std::size_t rows = buckets.size() >> log;
  const std::size_t max_bits = std::max(buckets.size() / 4, (log + 1) * rows);
  Affine* halved = grow_to(buckets.size() / 2 + max_bits, buffer_);
  Affine* held = grow_to(buckets.size() / 4 + max_bits, next_);
  Affine* next = halved + buckets.size() / 2;
  Affine* old = held + buckets.size() / 4;
  std::size_t bit_count = 0;
  for (std::size_t k = 0; k < log; ++k) {
    const bool one_left = k + 1 == log;  // Each tree of additions is down to one point.
    const std::size_t odd_count = one_left ? buckets.size() / 2 : buckets.size() / 4;
    const std::size_t old_count = one_left ? bit_count : bit_count / 2;
    for (std::size_t i = 0; i < buckets.size() / 2; ++i) {
      adder_.add(&halved[i], buckets[2 * i], buckets[2 * i + 1]);
    }
    if (one_left) {
      std::copy_n(old, old_count, next);
      for (std::size_t i = 0; i < odd_count; ++i) next[old_count + i] = buckets[2 * i + 1];
    } else {
      for (std::size_t i = 0; i < old_count; ++i) adder_.add(&next[i], old[2 * i], old[2 * i + 1]);
      for (std::size_t i = 0; i < odd_count; ++i) {
        adder_.add(&next[old_count + i], buckets[4 * i + 1], buckets[4 * i + 3]);
      }
    }
    adder_.flush();
    std::swap(held, halved);
    std::swap(old, next);
    bit_count = old_count + odd_count;
    buckets = {held, buckets.size() / 2};
  }
  std::ranges::copy(buckets, old + bit_count);
  return base::SecretVector<Affine>::copy_of({old, bit_count + rows});
}

template class BucketAdder<G1Params>;
template class BucketAdder<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
