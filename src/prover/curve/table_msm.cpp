#include "prover/curve/table_msm.h"

#include <optional>
#include <utility>

#include "base/os/large_vector.h"
#include "prover/curve/fill_buckets.h"

namespace zkp::prover::curve::inline ZKP_CURVE {
namespace {

using field::Uint256;

// Predicts the time of an MSM with a table, in the point additions of msm_cost(). A digit costs
// more than one of those, because the table's points are not in the CPU's cache.
double table_cost(std::size_t window_bits, std::size_t terms, std::size_t total_bits) {
  constexpr double kDigitCost = 1.1;
  constexpr double kBucketCost = 2.2;
  constexpr double kFixedCost = 1000;
  const double digits = double(total_bits) / double(window_bits) + double(terms) / 2;
  return kDigitCost * digits + kBucketCost * double(std::size_t{1} << (window_bits - 1)) +
         kFixedCost;
}

// Sorts the digits of all windows by counting. Each thread takes a slice of the terms. The entries
// are indices into the table.
class DigitSorter {
 public:
  DigitSorter(std::span<const Uint256> scalars, std::span<const Entry> terms,
              const Windows& windows)
      : scalars_(scalars),
        terms_(terms),
        windows_(windows),
        slices_(std::min({parallel::thread_count(), kMaxSlices, terms.size() / kMinSlice + 1})),
        recoded_(terms.size()),
        places_(slices_ * windows.buckets()) {}

  SortedEntries run() {
    parallel::for_chunks(terms_.size(), kMinSlice, [&](std::size_t begin, std::size_t end) {
      for (std::size_t i = begin; i < end; ++i) {
        const SignedScalar scalar = signed_of(scalars_[terms_[i] & ~kNegative]);
        recoded_.reveal_mutable()[i] = recode(scalar.magnitude, windows_);
      }
    });
    for_digits([](std::uint32_t& count, Entry) { ++count; });
    SortedEntries sorted;
    sorted.bucket_count = windows_.buckets();
    sorted.starts = base::SecretVector<std::uint32_t>(sorted.bucket_count + 1);
    std::uint32_t total = 0;
    for (std::size_t bucket = 0; bucket < sorted.bucket_count; ++bucket) {
      for (std::size_t slice = 0; slice < slices_; ++slice) {
        total += std::exchange(places_of(slice)[bucket], total);
      }
      sorted.starts.reveal_mutable()[bucket + 1] = total;
    }
    sorted.entries = base::SecretVector<Entry>(base::large_vector<Entry>(total));
    Entry* const entries = sorted.entries.reveal_mutable().data();
    for_digits([entries](std::uint32_t& place, Entry entry) { entries[place++] = entry; });
    return sorted;
  }

 private:
  static constexpr std::size_t kMaxSlices = 16, kMinSlice = 512;

  std::uint32_t* places_of(std::size_t slice) {
    return &places_.reveal_mutable()[slice * windows_.buckets()];
  }

  // Calls use(place, entry) for each nonzero digit, with the place of its slice and bucket.
  template <class Use>
  void for_digits(const Use& use) {
    parallel::for_each(slices_, [&](std::size_t slice) {
      const Windows windows = windows_;
      const auto columns = static_cast<Entry>(scalars_.size());
      std::uint32_t* const places = places_of(slice);
      const std::size_t end = terms_.size() * (slice + 1) / slices_;
      for (std::size_t i = terms_.size() * slice / slices_; i < end; ++i) {
        Entry entry = terms_[i];
        const Uint256& recoded = recoded_.reveal()[i];
        for (std::size_t window = 0; window < windows.count; ++window, entry += columns) {
          const std::int32_t digit = digit_of(recoded, windows, window);
          if (digit == 0) continue;
          use(places[std::abs(digit) - 1], entry ^ (static_cast<Entry>(digit) & kNegative));
        }
      }
    });
  }

  const std::span<const Uint256> scalars_;
  const std::span<const Entry> terms_;
  const Windows windows_;
  const std::size_t slices_;
  base::SecretVector<Uint256> recoded_;
  base::SecretVector<std::uint32_t> places_;  // The counts, and later the next positions.
};

// Returns the sum of (k + 1) * buckets[k]. Each task takes a row of the buckets, and the sums of
// the rows are the buckets for the higher bits of k.
template <class Params>
JacobianPoint<Params> sum_of_buckets(std::span<const AffinePoint<Params>> buckets, std::size_t log,
                                     MsmBuffers& buffers) {
  using Point = JacobianPoint<Params>;
  constexpr std::size_t kMaxRowLog2 = 11;
  const std::size_t row_log2 = std::min(log, kMaxRowLog2);
  std::vector<base::SecretVector<AffinePoint<Params>>> by_bit(buckets.size() >> row_log2);
  parallel::for_chunks(buckets.size(), std::size_t{1} << row_log2, [&](auto begin, auto end) {
    by_bit[begin >> row_log2] =
        buffers.adder<Params>().sum_by_bits(buckets.subspan(begin, end - begin), row_log2);
  });
  Point rows = Point::infinity(), total = Point::infinity();
  // A row has no sums if oneTBB skipped its task, after an exception in another part of the proof.
  if (std::ranges::any_of(by_bit, [](const auto& sums) { return sums.empty(); })) return total;
  for (std::size_t row = by_bit.size(); row-- > 0;) {
    total = total + rows;
    rows = rows + by_bit[row].reveal()[row_log2];
  }
  for (std::size_t bit = row_log2; bit-- > 0;) {
    total = total.doubled();
    for (const auto& sums : by_bit) total = total + sums.reveal()[bit];
  }
  return total + rows;
}

// Returns how many of the entries one task adds. Each point of a table is read once, so larger
// tasks would only need more memory. Small tasks let many threads finish at about the same time.
std::size_t group_entries(std::size_t entries) {
  constexpr std::size_t kMin = 4096, kMax = 8192, kGroupsPerThread = 8;
  return std::clamp(entries / (kGroupsPerThread * parallel::thread_count()), kMin, kMax);
}

}  // namespace

std::size_t table_rows(std::size_t window_bits) {
  return windows_of(window_bits, kMaxScalarBits).count;
}

TablePlan plan_table(std::size_t count) {
  TablePlan best{};
  for (std::size_t bits = kMinTableBits; bits <= kMaxTableBits; ++bits) {
    const double cost = table_cost(bits, 0, count * table_rows(bits) * bits);
    if (bits == kMinTableBits || cost < best.cost) best = {bits, cost};
  }
  return best;
}

template <class Params>
base::Status extend_to_table(std::vector<AffinePoint<Params>>& points, std::size_t window_bits,
                             const ScaleOptions& options) {
  constexpr std::size_t kPointsPerTask = 512;
  const std::size_t count = points.size();
  points.resize(count * table_rows(window_bits));
  parallel::for_chunks(count, kPointsPerTask, [&](std::size_t begin, std::size_t end) {
    if (options.stop.stop_requested()) return;
    AffineAdder<Params> adder(options.kernels);
    for (std::size_t row = count; row < points.size(); row += count) {
      for (std::size_t bit = 0; bit < window_bits; ++bit) {
        const std::size_t from = bit == 0 ? row - count : row;
        for (std::size_t i = begin; i < end; ++i) {
          adder.add(&points[row + i], points[from + i], points[from + i]);
        }
        adder.flush();
      }
    }
    if (options.progress) options.progress(end - begin);
  });
  if (!options.stop.stop_requested()) return {};
  return base::Error{base::ErrorCode::cancelled, "table of points: cancelled"};
}

template <class Params>
base::Result<JacobianPoint<Params>> table_msm(const PointTable<Params>& table,
                                              std::span<const Uint256> scalars,
                                              const backend::Kernels& kernels,
                                              const MsmOptions& options) {
  const Windows windows = windows_of(table.window_bits, kMaxScalarBits);
  ZKP_ASSERT(table.points.size() == scalars.size() * windows.count);
  ZKP_ASSERT(table.points.size() < kNegative);
  const MsmScalars terms(scalars, [](std::size_t) { return false; });
  if (terms.cost().total < table_cost(windows.bits, terms.long_term_count(), terms.total_bits())) {
    return msm(table.points.first(scalars.size()), scalars, kernels, options);
  }
  std::optional<MsmBuffers> own;
  MsmBuffers& buffers = options.buffers != nullptr ? *options.buffers : own.emplace(kernels);
  const SortedEntries sorted = DigitSorter(scalars, terms.terms(), windows).run();
  base::SecretVector<AffinePoint<Params>> buckets(
      base::large_vector<AffinePoint<Params>>(windows.buckets()));
  fill_buckets<Params>(buckets.reveal_mutable(), sorted, table.points,
                       {.buffers = buffers,
                        .stop = options.stop,
                        .empty = true,
                        .group_entries = group_entries(sorted.entries.size())});
  if (options.stop.stop_requested())
    return base::Error{base::ErrorCode::cancelled, "msm: cancelled"};
  return sum_of_buckets<Params>(buckets.reveal(), windows.bits - 1, buffers);
}

template base::Status extend_to_table(std::vector<G1Affine>&, std::size_t, const ScaleOptions&);
template base::Status extend_to_table(std::vector<G2Affine>&, std::size_t, const ScaleOptions&);
template base::Result<G1> table_msm(const PointTable<G1Params>&, std::span<const Uint256>,
                                    const backend::Kernels&, const MsmOptions&);
template base::Result<G2> table_msm(const PointTable<G2Params>&, std::span<const Uint256>,
                                    const backend::Kernels&, const MsmOptions&);

}  // namespace zkp::prover::curve::inline ZKP_CURVE
