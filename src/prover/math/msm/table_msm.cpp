#include "prover/math/msm/table_msm.h"

#include <bit>
#include <optional>

#include "prover/math/msm/fill_buckets.h"
#include "prover/math/points/endomorphism.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// A table is made for windows of at most 16 bits, because wider ones need no fewer rows. It can be
// used with wider ones.
constexpr std::size_t kMaxPlannedBits = 16, kMaxTableWindowBits = 18;

// The number of halves of scalars that are not 0, and the sum of their bit lengths.
struct ScalarHalves {
  std::size_t count, total_bits;
};
ScalarHalves random_halves(std::size_t scalar_count) {
  return {2 * scalar_count, 2 * scalar_count * (kHalfBits - 3)};
}

// Predicts the time of an MSM, in the point additions of msm_cost(). A digit costs more than one of
// those, because the table's points are not in the CPU's cache.
double cost_of(const RowWindows& windows, const ScalarHalves& halves) {
  constexpr double kDigitCost = 1.05;
  constexpr double kBucketCost = 2;
  constexpr double kWindowCost = 400;
  const auto digits_of = [&windows](std::size_t length) {
    const std::size_t rest = length % windows.row_bits;
    return length / windows.row_bits * windows.per_row() + rest / windows.window_bits + 1;
  };
  // Nearly half of all random halves are one bit longer than the average.
  const std::size_t length = halves.total_bits / std::max<std::size_t>(halves.count, 1);
  const double digits = double(digits_of(length) + digits_of(length + 1)) / 2;
  return kDigitCost * digits * double(halves.count) +
         double(windows.per_row()) * (kBucketCost * double(windows.buckets()) + kWindowCost);
}

RowWindows cheapest_windows(std::size_t row_bits, const ScalarHalves& halves) {
  RowWindows cheapest{row_bits, 2};
  for (std::size_t bits = 3; bits <= std::min(row_bits, kMaxTableWindowBits); ++bits) {
    if (cost_of({row_bits, bits}, halves) < cost_of(cheapest, halves)) cheapest.window_bits = bits;
  }
  return cheapest;
}

// Applies times_lambda() to the points with an odd index, with the backend's faster multiplication.
template <class Params>
void scale_odd_by_lambda(std::span<AffinePoint<Params>> points, const Kernels& kernels) {
  using Coordinate = typename Params::Coordinate;
  using Elements = std::array<Fq, sizeof(AffinePoint<Params>) / (2 * sizeof(Fq))>;
  const Fq factor =
      std::bit_cast<Elements>(times_lambda(AffinePoint<Params>{Coordinate::one(), {}}).x)[0];
  base::SecretVector<Fq> all(points.size() / 2 * Elements().size());
  Fq* const x = all.reveal_mutable().data();
  for (std::size_t i = 1; i < points.size(); i += 2) {
    std::memcpy(x + i / 2 * Elements().size(), &points[i].x, sizeof(Coordinate));
  }
  kernels_for<Fq>(kernels).scale(x, x, &factor, all.size());
  for (std::size_t i = 1; i < points.size(); i += 2) {
    std::memcpy(&points[i].x, x + i / 2 * Elements().size(), sizeof(Coordinate));
  }
}

// Adds up the buckets of one MSM. Each task fills a run of buckets and sums it, so that only a few
// runs are in memory at a time. The sums of the runs are the buckets for the higher bits of a digit.
template <class Params>
class BucketRuns {
 public:
  using Affine = AffinePoint<Params>;
  using Point = JacobianPoint<Params>;

  BucketRuns(const RowWindows& windows, const SortedEntries& sorted, std::span<const Affine> points,
             const Kernels& kernels, MsmBuffers& buffers, const std::stop_token& stop)
      : windows_(windows),
        sorted_(sorted),
        points_(points),
        kernels_(kernels),
        buffers_(buffers),
        stop_(stop),
        run_log2_(std::min(windows.window_bits - 1, kMaxRunLog2)),
        by_bit_(windows.per_row() * windows.buckets() >> run_log2_) {}

  base::Result<Point> run() && {
    // The lowest digits are the most frequent ones, so their runs start first.
    parallel::start_in_order(by_bit_.size(), [this](std::size_t run) {
      if (!stop_.stop_requested()) by_bit_[run] = sum_of_run(run);
    });
    // oneTBB also skips tasks after an exception in another part of the proof.
    const auto was_skipped = [](const auto& sums) { return sums.empty(); };
    if (stop_.stop_requested() || std::ranges::any_of(by_bit_, was_skipped)) {
      return base::Error{base::ErrorCode::cancelled, "msm: cancelled"};
    }
    const std::size_t runs_of_window = by_bit_.size() / windows_.per_row();
    Point total = Point::infinity();
    for (std::size_t window = windows_.per_row(); window-- > 0;) {
      for (std::size_t bit = 0; bit < windows_.window_bits; ++bit) total = total.doubled();
      total = total +
              sum_of_window(std::span(by_bit_).subspan(window * runs_of_window, runs_of_window));
    }
    return total;
  }

 private:
  static constexpr std::size_t kMaxRunLog2 = 11;

  // Returns BucketAdder::sum_by_bits() of first + lambda * second, the buckets of the two halves.
  [[nodiscard]] base::SecretVector<Affine> sum_of_run(std::size_t run) const {
    const std::size_t size = std::size_t{1} << run_log2_;
    const std::span<Affine> buckets = buffers_.empty_buckets<Params>(2 * size);
    fill_buckets<Params>(
        buckets, sorted_.start().subspan(run * 2 * size, 2 * size + 1), sorted_.entries.reveal(),
        points_,
        {.buffers = buffers_, .stop = stop_, .empty = true, .msm_entries = sorted_.entries.size()});
    scale_odd_by_lambda(buckets, kernels_);
    BucketAdder<Params>& adder = buffers_.adder<Params>();
    for (std::size_t i = 0; i < 2 * size; i += 2) {
      Affine &first = buckets[i], &second = buckets[i + 1];
      if (second.is_infinity()) continue;
      if (first.is_infinity()) {
        first = second;
      } else {
        adder.affine_adder().add(&first, first, second);
      }
    }
    adder.affine_adder().flush();
    for (std::size_t i = 1; i < size; ++i) buckets[i] = buckets[2 * i];
    return adder.sum_by_bits(buckets.first(size), run_log2_);
  }

  // Returns the sum of (k + 1) * bucket k.
  [[nodiscard]] Point sum_of_window(std::span<const base::SecretVector<Affine>> by_bit) const {
    Point runs = Point::infinity(), total = Point::infinity();
    for (std::size_t run = by_bit.size(); run-- > 0;) {
      total = total + runs;
      runs = runs + by_bit[run].reveal()[run_log2_];
    }
    for (std::size_t bit = run_log2_; bit-- > 0;) {
      total = total.doubled();
      for (const auto& sums : by_bit) total = total + sums.reveal()[bit];
    }
    return total + runs;
  }

  const RowWindows& windows_;
  const SortedEntries& sorted_;
  const std::span<const Affine> points_;
  const Kernels& kernels_;
  MsmBuffers& buffers_;
  const std::stop_token& stop_;
  const std::size_t run_log2_;
  std::vector<base::SecretVector<Affine>> by_bit_;  // Each run has an entry.
};

}  // namespace

double table_msm_cost(std::size_t row_bits, std::size_t count) {
  if (count == 0 || table_rows(row_bits) == 1) return msm_cost(count);
  return cost_of(cheapest_windows(row_bits, random_halves(count)), random_halves(count));
}

std::size_t fastest_row_bits(std::size_t count, std::size_t windows) {
  std::size_t fastest = kMinRowBits;
  const auto cost = [&](std::size_t bits) {
    return cost_of({windows * bits, bits}, random_halves(count));
  };
  for (std::size_t bits = kMinRowBits + 1; bits <= kMaxPlannedBits; ++bits) {
    if (cost(bits) < cost(fastest)) fastest = bits;
  }
  return windows * fastest;
}

template <class Params>
base::Status extend_to_table(std::vector<AffinePoint<Params>>& points, std::size_t row_bits,
                             const ScaleOptions& options) {
  constexpr std::size_t kPointsPerTask = 512;
  const std::size_t count = points.size();
  points.resize(count * table_rows(row_bits));
  parallel::for_chunks(count, kPointsPerTask, [&](std::size_t begin, std::size_t end) {
    if (options.stop.stop_requested()) return;
    AffineAdder<Params> adder(options.kernels);
    for (std::size_t row = count; row < points.size(); row += count) {
      for (std::size_t bit = 0; bit < row_bits; ++bit) {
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
                                              std::span<const std::uint32_t> columns,
                                              std::span<const Uint256> scalars,
                                              const Kernels& kernels, const MsmOptions& options) {
  ZKP_ASSERT(columns.size() == scalars.size() && table.points.size() < kNegative);
  if (scalars.empty()) return JacobianPoint<Params>::infinity();
  if (table_rows(table.row_bits) == 1) {
    MsmOptions of_columns = options;
    of_columns.indices = columns;
    return msm(table.points, scalars, kernels, of_columns);
  }
  std::optional<MsmBuffers> own;
  MsmBuffers& buffers = options.buffers != nullptr ? *options.buffers : own.emplace(kernels);
  const HalfDigits digits(scalars);
  const RowWindows windows =
      cheapest_windows(table.row_bits, {digits.half_count(), digits.total_bits()});
  const SortedEntries sorted = digits.sort(windows, columns, table.column_count());
  return BucketRuns<Params>(windows, sorted, table.points, kernels, buffers, options.stop).run();
}

template base::Status extend_to_table(std::vector<G1Affine>&, std::size_t, const ScaleOptions&);
template base::Status extend_to_table(std::vector<G2Affine>&, std::size_t, const ScaleOptions&);
template base::Result<G1> table_msm(const PointTable<G1Params>&, std::span<const std::uint32_t>,
                                    std::span<const Uint256>, const Kernels&, const MsmOptions&);
template base::Result<G2> table_msm(const PointTable<G2Params>&, std::span<const std::uint32_t>,
                                    std::span<const Uint256>, const Kernels&, const MsmOptions&);

}  // namespace zkp::prover::math::inline ZKP_CURVE
