#include "prover/math/msm/bucket_adder.h"

#include <algorithm>
#include <bit>
#include <numeric>

#include "prover/math/msm/chain_adder.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

constexpr std::size_t kMaxListCount = 64;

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

template <class Params>
void BucketAdder<Params>::add_entries(std::span<const std::uint32_t> start,
                                      std::span<const Entry> entries,
                                      std::span<const Affine> points, std::span<Affine> buckets,
                                      bool empty) {
  List* const first = grow_to(buckets.size(), lists_);
  List* end = first;
  for (std::size_t i = 0; i < buckets.size(); ++i) {
    *end = {&buckets[i], entries.data() + start[i], start[i + 1] - start[i],
            !empty && !buckets[i].is_infinity()};
    end += end->count != 0 ? 1 : 0;
  }
  for (std::span lists(first, end); !lists.empty(); std::swap(buffer_, next_)) {
    lists = add_short_lists(lists, points);
    points = buffer_.reveal();
  }
}

// A list takes one batch for each of its points, so long ones are cut into pieces that fill the
// batches. Returns those lists, whose entries then name the sums of their pieces in buffer_.
template <class Params>
auto BucketAdder<Params>::add_short_lists(std::span<List> lists, std::span<const Affine> points)
    -> std::span<List> {
  std::size_t total = 0;
  for (const List& list : lists) total += list.count;
  const auto max_count = static_cast<std::uint32_t>(
      std::clamp<std::size_t>(2 * total / ChainAdder<Params>::kCapacity, 2, kMaxListCount));
  const auto pieces_of = [max_count](const List& list) {
    return list.count <= max_count ? 0 : (list.count + max_count - 1) / max_count;
  };
  std::size_t sum_count = 0;
  for (const List& list : lists) sum_count += pieces_of(list);
  if (sum_count == 0) {
    add_chains(lists, points);
    return {};
  }
  // Later rounds have fewer sums, so the entries of this one stay where they are.
  while (ascending_.size() < sum_count) ascending_.push_back(static_cast<Entry>(ascending_.size()));
  Affine* const sums = grow_to(sum_count, buffer_);
  List* const pieces = grow_to(lists.size() + sum_count, pieces_);
  std::size_t piece_count = 0, long_count = 0, next_sum = 0;
  for (List list : lists) {
    const std::uint32_t count = pieces_of(list);
    if (count == 0) {
      pieces[piece_count++] = list;
      continue;
    }
    lists[long_count++] = {list.sum, &ascending_[next_sum], count, list.is_kept};
    for (std::uint32_t left = count; left > 0; --left) {
      const std::uint32_t size = list.count / left;
      pieces[piece_count++] = {&sums[next_sum++], list.entries, size, false};
      list.entries += size;
      list.count -= size;
    }
  }
  add_chains({pieces, piece_count}, points);
  return lists.first(long_count);
}

// Sorts the lists by counting, the longest first.
template <class Params>
void BucketAdder<Params>::add_chains(std::span<const List> lists, std::span<const Affine> points) {
  std::array<std::uint32_t, kMaxListCount + 2> place{};
  for (const List& list : lists) ++place[kMaxListCount - list.additions() + 1];
  std::partial_sum(place.begin(), place.end(), place.begin());
  List* const sorted = grow_to(lists.size(), sorted_);
  for (const List& list : lists) sorted[place[kMaxListCount - list.additions()]++] = list;

  ChainAdder<Params> chains(adder_.batch_adder(), points);
  for (const auto& [sum, entries, count, is_kept] : std::span(sorted, lists.size())) {
    const Affine& first = points[entries[0] & ~kNegative];
    const bool is_negative = (entries[0] & kNegative) != 0;
    if (is_kept) {
      chains.add(sum, *sum, false, {entries, count});
    } else if (count > 1) {
      chains.add(sum, first, is_negative, {entries + 1, count - 1});
    } else {
      *sum = is_negative ? -first : first;
    }
  }
  chains.flush();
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
