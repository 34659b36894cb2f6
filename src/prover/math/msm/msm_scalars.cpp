#include "prover/math/msm/msm_scalars.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/os/large_pages.h"
#include "prover/math/field/field.h"
#include "prover/math/parallel/loops.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

Uint256 minus(const Uint256& a, const Uint256& b) {
  Uint256 difference{};
  std::uint64_t borrow = 0;
  for (std::size_t i = 0; i < 4; ++i) difference[i] = subtract_borrow(a[i], b[i], borrow);
  return difference;
}

// Counts one addition for each nonzero digit except the first in each bucket, and two for each
// bucket. Cache misses cost each bucket the time of one more addition. Each window has a fixed
// cost, because its last batches are not full, and a cost per term for sorting.
constexpr double kCostOfWindow = 1000;
constexpr double kCostOfBucket = 1;
constexpr double kCostOfSorting = 0.05;

MsmCost cost_of(const Windows& windows, std::size_t terms, std::size_t total_bits) {
  const double digits = std::min(double(total_bits) / double(windows.bits) + double(terms) / 2,
                                 double(terms) * double(windows.count));
  const double buckets = double(windows.count) * double(windows.buckets());
  const double additions = digits + buckets;
  return {additions, additions + kCostOfBucket * buckets +
                         double(windows.count) * (kCostOfWindow + kCostOfSorting * double(terms))};
}

Windows cheapest_windows(std::size_t max_bits, std::size_t terms, std::size_t total_bits) {
  Windows cheapest = windows_of(2, max_bits);
  for (std::size_t bits = 3; bits <= kMaxWindowBits; ++bits) {
    const Windows windows = windows_of(bits, max_bits);
    if (cost_of(windows, terms, total_bits).total < cost_of(cheapest, terms, total_bits).total) {
      cheapest = windows;
    }
  }
  return cheapest;
}

// `half_bits` is the sum of the lengths of the terms' longer halves.
MsmCost cost_of_eisenstein(std::size_t count, std::size_t terms, std::size_t half_bits) {
  constexpr double kTermCost = 1;  // A term is split, and its point is stored three times.
  double buckets = 0, lists = 0;
  for (std::size_t i = 0; i < count; ++i) {
    const auto size = double(std::size_t{1} << EisensteinDigits::width_of(i, count));
    buckets += size * size / 6;
    lists += size;
  }
  const double per_term = double(half_bits) / double(terms * EisensteinDigits::kHalfBits + 1);
  const double digits = double(terms) * std::min(per_term * double(count) + 0.5, double(count));
  const double additions = digits + buckets + lists;
  return {additions, additions + kCostOfBucket * buckets + kTermCost * double(terms) +
                         double(count) * (kCostOfWindow + kCostOfSorting * double(terms))};
}

std::size_t cheapest_eisenstein(std::size_t terms, std::size_t half_bits) {
  std::size_t cheapest = EisensteinDigits::kMaxWindows;
  for (std::size_t count = EisensteinDigits::kMinWindows; count < EisensteinDigits::kMaxWindows;
       ++count) {
    if (cost_of_eisenstein(count, terms, half_bits).total <
        cost_of_eisenstein(cheapest, terms, half_bits).total)
      cheapest = count;
  }
  return cheapest;
}

// One task reads this many scalars, which takes about 50 µs.
constexpr std::size_t kScalarsPerTask = 4096;

// The length and sign of a scalar. A scalar with 0 bits is omitted.
struct Length {
  std::uint8_t bits;
  bool negative;
};

// The totals over the scalars of one task. Units are 1 and -1, and longs all other nonzero scalars.
struct TaskTotals {
  std::size_t longs = 0, units = 0, total_bits = 0, half_bits = 0, max_bits = 0;
  std::size_t first_long = 0, first_unit = 0;  // The numbers of longs and units in earlier tasks.

  void add(std::size_t bits) {
    if (bits == 1) ++units;
    if (bits <= 1) return;
    ++longs;
    total_bits += bits;
    half_bits += std::min(bits, EisensteinDigits::kHalfBits);
    max_bits = std::max(max_bits, bits);
  }
};

}  // namespace

Windows windows_of(std::size_t bits, std::size_t scalar_bits) {
  Windows windows{bits, (scalar_bits + bits) / bits};
  for (std::size_t i = 1; i < windows.count; ++i) {
    const std::size_t position = i * bits - 1;
    windows.offset[position / 64] |= std::uint64_t{1} << (position % 64);
  }
  return windows;
}

Uint256 recode(const Uint256& magnitude, const Windows& windows) {
  Uint256 sum{};
  std::uint64_t carry = 0;
  for (std::size_t i = 0; i < 4; ++i) {
    sum[i] = add_carry(magnitude[i], windows.offset[i], carry);
  }
  return sum;
}

SignedScalar signed_of(const Uint256& scalar) {
  if (scalar[3] == 0)
    // In many circuits, most wires are this small.
    return {scalar, bit_length(scalar), false};
  ZKP_ASSERT(less_than(scalar, Fr::kModulus));
  Uint256 magnitude = minus(Fr::kModulus, scalar);
  const bool negative = less_than(magnitude, scalar);
  // Select without a branch, which would be mispredicted half of the time.
  const std::uint64_t keep = std::uint64_t{0} - static_cast<std::uint64_t>(negative);
  for (std::size_t i = 0; i < 4; ++i) magnitude[i] ^= (magnitude[i] ^ scalar[i]) & ~keep;
  return {magnitude, bit_length(magnitude), negative};
}

MsmScalars::MsmScalars(std::span<const Uint256> scalars,
                       const std::function<bool(std::size_t)>& skip, const DigitChoice& choice)
    : scalars_(scalars) {
  ZKP_ASSERT(scalars.size() < kNegative);
  base::SecretVector<Length> lengths(scalars.size());
  std::vector<TaskTotals> tasks((scalars.size() + kScalarsPerTask - 1) / kScalarsPerTask);
  parallel::for_chunks(scalars.size(), kScalarsPerTask, [&](std::size_t begin, std::size_t end) {
    TaskTotals& task = tasks[begin / kScalarsPerTask];
    for (std::size_t i = begin; i < end; ++i) {
      const auto [low, second, third, top] = scalars[i];
      // In many circuits, most wires are bits.
      const bool is_bit = (low >> 1 | second | third | top) == 0;
      if ((is_bit && low == 0) || skip(i)) continue;
      const SignedScalar scalar = is_bit ? SignedScalar{{}, 1, false} : signed_of(scalars[i]);
      lengths.reveal_mutable()[i] = {static_cast<std::uint8_t>(scalar.bits), scalar.negative};
      task.add(scalar.bits);
    }
  });
  std::size_t half_bits = 0;
  for (TaskTotals& task : tasks) {
    half_bits += task.half_bits;
    total_bits_ += task.total_bits;
    max_bits_ = std::max(max_bits_, task.max_bits);
    task.first_long = std::exchange(long_count_, long_count_ + task.longs);
    task.first_unit = std::exchange(unit_count_, unit_count_ + task.units);
  }
  terms_ = base::SecretVector<Entry>(base::large_vector<Entry>(long_count_ + unit_count_));
  parallel::for_chunks(scalars.size(), kScalarsPerTask, [&](std::size_t begin, std::size_t end) {
    Entry* const terms = terms_.reveal_mutable().data();
    Entry* term = terms + tasks[begin / kScalarsPerTask].first_long;
    Entry* unit = terms + long_count_ + tasks[begin / kScalarsPerTask].first_unit;
    for (std::size_t i = begin; i < end; ++i) {
      const Length length = lengths.reveal()[i];
      const Entry entry = static_cast<Entry>(i) | (length.negative ? kNegative : 0);
      if (length.bits > 1) *term++ = entry;
      if (length.bits == 1) *unit++ = entry;
    }
  });
  choose_windows(choice, half_bits);
}

void MsmScalars::choose_windows(const DigitChoice& choice, std::size_t half_bits) {
  auto [bits, count, max_terms] = choice;
  ZKP_ASSERT(bits == 0 || (bits >= 2 && bits <= kMaxWindowBits));
  windows_ = bits == 0 ? cheapest_windows(max_bits_, long_count_, total_bits_)
                       : windows_of(bits, max_bits_);
  cost_ = cost_of(windows_, long_count_, total_bits_);
  // Short scalars gain nothing from halves, and may be meant for points outside the subgroup.
  if (bits == 0 && count == 0 && long_count_ <= max_terms &&
      max_bits_ > 3 * EisensteinDigits::kHalfBits / 2) {
    count = cheapest_eisenstein(long_count_, half_bits);
    if (cost_of_eisenstein(count, long_count_, half_bits).total >= cost_.total) count = 0;
  }
  first_bucket_ = {0};
  if (count == 0) {
    for (std::size_t i = 1; i <= windows_.count; ++i)
      first_bucket_.push_back(i * windows_.buckets());
    return;
  }
  cost_ = cost_of_eisenstein(count, long_count_, half_bits);
  for (const EisensteinDigits::Window& window : eisenstein_.emplace(count).windows())
    first_bucket_.push_back(first_bucket_.back() + window.table->bucket_count);
}

Windows MsmScalars::windows_for(std::size_t count) {
  return cheapest_windows(kMaxScalarBits, count, count * kMaxScalarBits);
}

MsmCost MsmScalars::cost_for(std::size_t count) {
  return cost_of(windows_for(count), count, count * kMaxScalarBits);
}

void MsmScalars::begin_chunk(std::size_t first_term, std::size_t count) {
  chunk_long_count_ = std::min(count, std::max(first_term, long_count_) - first_term);
  chunk_unit_count_ = count - chunk_long_count_;
  if (digits_.size() < window_count() * chunk_long_count_) {
    digits_ = base::SecretVector<std::int32_t>(
        base::large_vector<std::int32_t>(window_count() * chunk_long_count_));
  }
  constexpr std::size_t kRecodedAtOnce = 512;  // This many scalars fit into the L1 cache.
  const std::span<const Entry> terms = terms_.reveal().subspan(first_term, chunk_long_count_);
  std::int32_t* const digits = digits_.reveal_mutable().data();
  parallel::for_chunks(terms.size(), kRecodedAtOnce, [&](std::size_t begin, std::size_t end) {
    base::SecretVector<Uint256> recoded(end - begin);
    Uint256* next = recoded.reveal_mutable().data();
    for (const Entry term : terms.subspan(begin, end - begin)) {
      const Uint256& scalar = scalars_[term & ~kNegative];
      const Uint256 magnitude =
          select((term & kNegative) != 0, minus(Fr::kModulus, scalar), scalar);
      *next++ = eisenstein_ ? magnitude : recode(magnitude, windows_);
    }
    if (eisenstein_) return eisenstein_->recode(recoded.reveal(), digits + begin, terms.size());
    for (std::size_t window = 0; window < windows_.count; ++window) {
      std::int32_t* digit = digits + window * terms.size() + begin;
      for (const Uint256& scalar : recoded.reveal()) *digit++ = digit_of(scalar, windows_, window);
    }
  });
}

void SortedEntries::reset(std::size_t entry_count, std::size_t new_bucket_count) {
  bucket_count = new_bucket_count;
  if (entries.size() < entry_count) entries = base::SecretVector<Entry>(entry_count);
  if (starts.size() <= bucket_count) starts = base::SecretVector<std::uint32_t>(bucket_count + 1);
}

// Uses a counting sort that fills each bucket from its end.
void MsmScalars::sort(std::size_t first_window, std::size_t count, SortedEntries& sorted) const {
  const std::size_t unit_count = first_window == 0 ? chunk_unit_count_ : 0;
  const std::size_t long_count = chunk_long_count_, first = first_bucket_[first_window];
  const auto copies_of_term = static_cast<Entry>(copies());
  const std::span<const std::int32_t> digits =
      digits_.reveal().subspan(first_window * long_count, count * long_count);
  sorted.reset(digits.size() + unit_count, first_bucket_[first_window + count] - first);
  const std::span<std::uint32_t> starts =
      sorted.starts.reveal_mutable().first(sorted.bucket_count + 1);
  std::ranges::fill(starts, 0);
  const auto for_digits = [&](const auto& use) {
    const std::int32_t* digit = digits.data();
    for (std::size_t i = 0; i < count; ++i) {
      std::uint32_t* const start = &starts[first_bucket_[first_window + i] - first];
      for (Entry copy = 0; copy < copies_of_term * long_count; copy += copies_of_term, ++digit) {
        if (*digit == 0) continue;
        const auto magnitude = static_cast<Entry>(std::abs(*digit));
        use(start[magnitude % (1U << kRotationShift) - 1],
            (copy + (magnitude >> kRotationShift)) | (static_cast<Entry>(*digit) & kNegative));
      }
    }
  };
  for_digits([](std::uint32_t& size, Entry) { ++size; });
  starts[0] += static_cast<std::uint32_t>(unit_count);
  std::partial_sum(starts.begin(), starts.end(), starts.begin());
  Entry* const entries = sorted.entries.reveal_mutable().data();
  for_digits([entries](std::uint32_t& end, Entry entry) { entries[--end] = entry; });
  for (std::size_t unit = 0; unit < unit_count; ++unit) {
    entries[--starts[0]] = static_cast<Entry>(copies_of_term * long_count + unit);
  }
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
