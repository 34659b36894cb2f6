#include "prover/math/msm/half_digits.h"

#include <atomic>
#include <bit>
#include <utility>

#include "base/os/large_pages.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/endomorphism.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

constexpr Wide kSignBit = Wide{1} << (kHalfBits - 1);
constexpr std::size_t kSplitsPerTask = 512;

// Reads the signed digits of halves. As in recode() of msm_scalars.h, an offset is added first, so
// that there are no carries between the windows.
class DigitReader {
 public:
  DigitReader(const RowWindows& windows, std::size_t column_count) {
    for (std::size_t position = 0, end = 0; position < kHalfBits; position = end) {
      const std::size_t row = position / windows.row_bits;
      const std::size_t window = position % windows.row_bits / windows.window_bits;
      end = std::min(position + windows.window_bits, (row + 1) * windows.row_bits);
      const std::int64_t bias = end < kHalfBits ? 1 << (end - position - 1) : 0;
      offset_ += Wide{static_cast<std::uint64_t>(bias)} << position;
      windows_.push_back({.bits = end - position,
                          .mask = (1U << (end - position)) - 1,
                          .bias = bias,
                          .first_bucket = 2 * window * windows.buckets(),
                          .first_point = row * column_count});
    }
  }

  // Calls use(places[bucket], entry) for each digit of halves[begin, end) that is not 0.
  template <class Use>
  void read(std::span<const Wide> halves, std::span<const std::uint32_t> columns, std::size_t begin,
            std::size_t end, std::uint32_t* places, const Use& use) const {
    for (std::size_t i = begin; i < end; ++i) {
      const Wide magnitude = halves[i] & ~kSignBit;
      if (magnitude == 0) continue;
      auto low = static_cast<std::uint64_t>(magnitude + offset_);
      auto high = static_cast<std::uint64_t>((magnitude + offset_) >> 64);
      const Entry term = columns[i / 2] | (static_cast<Entry>(halves[i] >> 96) & kNegative);
      std::uint32_t* const of_half = places + i % 2;
      for (const Window& window : windows_) {
        const std::int64_t digit = static_cast<std::int64_t>(low & window.mask) - window.bias;
        low = low >> window.bits | high << (64 - window.bits);
        high >>= window.bits;
        if (digit == 0) continue;
        use(of_half[window.first_bucket + 2 * static_cast<std::size_t>(std::abs(digit) - 1)],
            static_cast<Entry>(term + window.first_point) ^
                (static_cast<Entry>(digit) & kNegative));
      }
    }
  }

 private:
  struct Window {
    std::uint64_t bits, mask;
    std::int64_t bias;
    std::size_t first_bucket, first_point;
  };

  std::vector<Window> windows_;
  Wide offset_ = 0;
};

}  // namespace

HalfDigits::HalfDigits(std::span<const Uint256> scalars)
    : halves_(base::large_vector<Wide>(2 * scalars.size())) {
  std::atomic<std::size_t> half_count = 0, total_bits = 0;
  parallel::for_chunks(scalars.size(), kSplitsPerTask, [&](std::size_t begin, std::size_t end) {
    Wide* next = &halves_.reveal_mutable()[2 * begin];
    std::size_t count = 0, bits = 0;
    for (const Uint256& scalar : scalars.subspan(begin, end - begin)) {
      const auto [first, second] = split(scalar);
      for (const HalfScalar& half : {first, second}) {
        *next++ = half.magnitude | Wide{half.negative} << (kHalfBits - 1);
        const auto high = static_cast<std::uint64_t>(half.magnitude >> 64);
        const auto low = static_cast<std::uint64_t>(half.magnitude);
        count += half.magnitude != 0 ? 1 : 0;
        bits +=
            static_cast<std::size_t>(high != 0 ? 64 + std::bit_width(high) : std::bit_width(low));
      }
    }
    half_count += count;
    total_bits += bits;
  });
  half_count_ = half_count;
  total_bits_ = total_bits;
}

// Sorts by counting. Each thread takes a slice of the halves.
SortedEntries HalfDigits::sort(const RowWindows& windows, std::span<const std::uint32_t> columns,
                               std::size_t column_count) const {
  constexpr std::size_t kMaxSlices = 16;
  const DigitReader reader(windows, column_count);
  const std::size_t buckets = 2 * windows.per_row() * windows.buckets();
  const std::size_t slices =
      std::min({parallel::thread_count(), kMaxSlices, columns.size() / kSplitsPerTask + 1});
  // For each slice and bucket, this has the number of entries, and later the next position.
  base::SecretVector<std::uint32_t> all_places(slices * buckets);
  std::uint32_t* const places = all_places.reveal_mutable().data();
  const auto for_digits = [&](const auto& use) {
    parallel::for_each(slices, [&](std::size_t slice) {
      const std::size_t size = (halves_.size() + slices - 1) / slices;
      reader.read(halves_.reveal(), columns, slice * size,
                  std::min((slice + 1) * size, halves_.size()), places + slice * buckets, use);
    });
  };

  for_digits([](std::uint32_t& count, Entry) { ++count; });
  SortedEntries sorted;
  sorted.bucket_count = buckets;
  sorted.starts = base::SecretVector<std::uint32_t>(buckets + 1);
  std::uint32_t total = 0;
  for (std::size_t bucket = 0; bucket < buckets; ++bucket) {
    for (std::size_t slice = 0; slice < slices; ++slice) {
      total += std::exchange(places[slice * buckets + bucket], total);
    }
    sorted.starts.reveal_mutable()[bucket + 1] = total;
  }
  sorted.entries = base::SecretVector<Entry>(base::large_vector<Entry>(total));
  Entry* const entries = sorted.entries.reveal_mutable().data();
  for_digits([entries](std::uint32_t& place, Entry entry) { entries[place++] = entry; });
  return sorted;
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
