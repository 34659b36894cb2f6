#include "prover/tools/trusted_setup/powers/lagrange_basis.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/size.h"
#include "prover/math/ntt/point_ntt.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/affine_adder.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {
namespace {

using math::Fr;

using Seal = std::array<std::uint8_t, 16>;

template <class T>
std::span<std::uint8_t> writable_bytes(std::span<T> values) {
  return {reinterpret_cast<std::uint8_t*>(values.data()), values.size_bytes()};
}

struct Lines {
  std::size_t first, count;
};

// Points in a file, as lines of the same length. In memory, one line follows the other.
template <class Point>
struct PointLines {
  WorkFile& file;
  std::uint64_t offset;
  std::size_t lines, length;
  bool lines_are_columns;                 // Otherwise, one line follows the other in the file too.
  std::uint64_t stored = lines * length;  // Points from this index on are read as infinity.

  base::Result<std::vector<Point>> read(Lines some) const {
    std::vector<Point> points(some.count * length);
    if (!lines_are_columns) {
      ZKP_CHECK(read_run(some.first * length, points));
      return points;
    }
    std::vector<Point> run(some.count);
    for (std::size_t row = 0; row < length; ++row) {
      ZKP_CHECK(read_run(row * lines + some.first, run));
      for (std::size_t i = 0; i < some.count; ++i) points[i * length + row] = run[i];
    }
    return points;
  }

  base::Status write(Lines some, std::span<const Point> points) const {
    if (!lines_are_columns) return write_run(some.first * length, points);
    std::vector<Point> run(some.count);
    for (std::size_t row = 0; row < length; ++row) {
      for (std::size_t i = 0; i < some.count; ++i) run[i] = points[i * length + row];
      ZKP_CHECK(write_run(row * lines + some.first, run));
    }
    return {};
  }

 private:
  base::Status read_run(std::uint64_t index, std::span<Point> run) const {
    const std::size_t there =
        base::to_size(std::min<std::uint64_t>(run.size(), stored - std::min(stored, index)));
    std::ranges::fill(run.subspan(there), Point::infinity());
    return file.read(offset + index * sizeof(Point), writable_bytes(run.first(there)));
  }
  base::Status write_run(std::uint64_t index, std::span<const Point> run) const {
    return file.write(offset + index * sizeof(Point), circom::bytes_of(run));
  }
};

// A transform of 2^log points is a matrix of height * width.
struct TransformShape {
  explicit TransformShape(std::size_t log)
      : height(std::size_t{1} << (log + 1) / 2), width(std::size_t{1} << log / 2) {}
  std::size_t height, width;
};

// Returns the butterflies per point in a transform of `length` points, as a measure of its cost.
double butterflies_per_point(std::size_t length) { return std::countr_zero(length) / 2.0; }

}  // namespace

double Basis::work(std::size_t point_bytes) const {
  const std::size_t size = std::size_t{1} << cosets[0].log;
  return static_cast<double>(std::uint64_t{size} * cosets.size() * point_bytes) *
         (butterflies_per_point(size) + 1);
}

std::uint64_t Basis::seals_bytes() const {
  const TransformShape shape(cosets[0].log);
  return cosets.size() * (shape.height + shape.width) * sizeof(Seal);
}

std::uint64_t Basis::scratch_bytes(std::size_t point_bytes) const {
  return point_bytes << cosets[0].log;
}

// The part of a basis for one coset, of n = height * width points. With w as the inverse of its
// root of unity, the result's point c + height * d is the sum over b < width of
//   w^(height * b * d) * w^(b * c) / n * (the sum over a < height of w^(width * a * c) * x[a][b]).
// The first pass calculates the inner sums for each column b, and multiplies them. The second one
// calculates the outer sums for each c.
template <class Params>
class BasisMaker::Transform {
 public:
  using Point = math::AffinePoint<Params>;

  Transform(BasisMaker& maker, const Basis& basis, std::size_t coset)
      : maker_(maker),
        basis_(basis),
        coset_(coset),
        shape_(basis.cosets[coset].log),
        size_(shape_.height * shape_.width),
        options_{maker.job_.kernels, maker.job_.stop, [this](std::size_t count) {
                   maker_.meter_.add(static_cast<double>(count * sizeof(Point)), basis_.name);
                 }} {}

  base::Status run() {
    const auto [height, width] = shape_;
    const BasisFiles& files = maker_.files_;
    const std::uint64_t seals = maker_.seals_offset_;
    maker_.seals_offset_ += (height + width) * sizeof(Seal);
    const Pass first = {{files.notes, files.scratch_offset, width, height, false},
                        seals,
                        butterflies_per_point(height) + 1};
    const Pass second = {
        {files.points, basis_.offset + std::uint64_t{coset_} * size_ * sizeof(Point), height, width,
         true},
        seals + width * sizeof(Seal),
        butterflies_per_point(width)};
    ZKP_TRY(const std::vector<Lines> missing_second, find_missing(second));
    if (missing_second.empty()) {
      count_as_found(first, width);
      return {};
    }
    ZKP_TRY(const std::vector<Lines> missing_first, find_missing(first));
    maker_.meter_.add(std::exchange(maker_.unreported_work_, 0), basis_.name);
    for (const Lines some : missing_first) {
      ZKP_TRY(std::vector<Point> points, read_coefficients(some));
      ZKP_CHECK(transform_lines(points, height));
      ZKP_CHECK(twiddle(some, points));
      ZKP_CHECK(write_sealed(first, some, points));
    }
    const PointLines<Point> between = {files.notes, files.scratch_offset, height, width, true};
    for (const Lines some : missing_second) {
      ZKP_TRY(std::vector<Point> points, between.read(some));
      ZKP_CHECK(transform_lines(points, width));
      ZKP_CHECK(write_sealed(second, some, points));
    }
    return {};
  }

 private:
  struct Pass {
    PointLines<Point> output;
    std::uint64_t seals_offset;
    double work_per_byte;
  };

  // Returns enough lines for all threads and for long runs in the file, if the memory allows it.
  [[nodiscard]] std::size_t lines_per_piece(std::size_t length) const {
    constexpr std::size_t kPointsPerThread = 1 << 13, kRunBytes = 4096;
    const std::size_t enough = std::max(kPointsPerThread * math::parallel::thread_count() / length,
                                        kRunBytes / sizeof(Point));
    return std::clamp<std::size_t>(maker_.pieces_.max_bytes / (length * sizeof(Point)), 1, enough);
  }

  // Returns the pieces of a pass that have an unfinished line.
  base::Result<std::vector<Lines>> find_missing(const Pass& pass) {
    std::vector<Lines> missing;
    const std::size_t lines = pass.output.lines, step = lines_per_piece(pass.output.length);
    for (std::size_t first = 0; first < lines; first += step) {
      if (options_.stop.stop_requested()) {
        return base::Error{base::ErrorCode::cancelled, "interrupted"};
      }
      const Lines some = {first, std::min(step, lines - first)};
      ZKP_TRY(const bool is_there, is_finished(pass, some));
      if (is_there) {
        count_as_found(pass, some.count);
      } else {
        missing.push_back(some);
      }
    }
    return missing;
  }

  base::Result<bool> is_finished(const Pass& pass, Lines some) const {
    std::vector<Seal> seals(some.count);
    ZKP_CHECK(maker_.files_.notes.read(pass.seals_offset + some.first * sizeof(Seal),
                                       writable_bytes<Seal>(seals)));
    if (std::ranges::count(seals, Seal{}) > 0) return false;
    ZKP_TRY(const std::vector<Point> points, pass.output.read(some));
    return seals == seals_of(pass, some, points);
  }

  void count_as_found(const Pass& pass, std::size_t lines) {
    const double work =
        static_cast<double>(lines * pass.output.length * sizeof(Point)) * pass.work_per_byte;
    maker_.found_work_ += work;
    maker_.unreported_work_ += work;
  }

  [[nodiscard]] std::vector<Seal> seals_of(const Pass& pass, Lines some,
                                           std::span<const Point> points) const {
    const std::size_t length = pass.output.length;
    std::vector<Seal> seals(some.count);
    math::parallel::for_each(some.count, [&](std::size_t i) {
      const std::array<std::uint64_t, 3> place = {basis_.offset, pass.seals_offset, some.first + i};
      Transcript hash;
      hash.add(maker_.files_.input);
      hash.add(circom::bytes_of<std::uint64_t>(place));
      hash.add(circom::bytes_of(points.subspan(i * length, length)));
      std::copy_n(hash.finish().begin(), sizeof(Seal), seals[i].begin());
    });
    return seals;
  }

  base::Status write_sealed(const Pass& pass, Lines some, std::span<const Point> points) const {
    ZKP_CHECK(pass.output.write(some, points));
    return maker_.files_.notes.write(pass.seals_offset + some.first * sizeof(Seal),
                                     circom::bytes_of<Seal>(seals_of(pass, some, points)));
  }

  // Returns the powers from `first` on.
  [[nodiscard]] PointLines<Point> powers_from(std::uint64_t first) const {
    return {maker_.files_.points,
            basis_.powers_offset + first * sizeof(Point),
            shape_.width,
            shape_.height,
            true,
            basis_.powers_count - first};
  }

  // Reads columns of x. With one coset, x holds the powers. With two, let s be this coset's shift,
  // t the other's, and l a Lagrange polynomial of the unshifted coset. This coset's polynomial is
  // l(X / s) (X^n - t^n) / (s^n - t^n), so x[k] = (power[n + k] - t^n power[k]) / s^k / (s^n -
  // t^n).
  base::Result<std::vector<Point>> read_coefficients(Lines some) const {
    ZKP_TRY(std::vector<Point> points, powers_from(0).read(some));
    if (basis_.cosets.size() == 1) return points;
    const math::ScaleOptions unreported = {options_.kernels, options_.stop};
    const Fr shift = basis_.cosets[coset_].shift;
    const Fr other = basis_.cosets[1 - coset_].shift.power(size_);
    ZKP_CHECK(math::scale_each(points, [&other](std::size_t) { return other; }, unreported));
    ZKP_TRY(const std::vector<Point> upper, powers_from(size_).read(some));
    math::AffineAdder<Params> adder(options_.kernels);
    for (std::size_t i = 0; i < points.size(); ++i) {
      adder.add(&points[i], upper[i], points[i], math::kNegateB);
    }
    adder.flush();
    const Fr over_shift = shift.inverse(), scale = (shift.power(size_) - other).inverse();
    const auto factor_of = [&](std::size_t i) {
      const std::size_t k = i % shape_.height * shape_.width + some.first + i / shape_.height;
      return scale * over_shift.power(k);
    };
    ZKP_CHECK(math::scale_each(points, factor_of, unreported));
    return points;
  }

  // Transforms each line with the inverse root.
  base::Status transform_lines(std::span<Point> points, std::size_t length) const {
    ZKP_CHECK(math::forward_rows(points, length, options_));
    for (std::size_t first = 0; first < points.size(); first += length) {
      std::ranges::reverse(points.subspan(first + 1, length - 1));
    }
    return {};
  }

  // Multiplies the point c of the column b by w^(b * c) / n.
  base::Status twiddle(Lines some, std::span<Point> points) const {
    const Fr root = math::root_of_order(basis_.cosets[coset_].log).inverse();
    const Fr over_size = Fr::from_u64(size_).inverse();
    std::vector<Fr> factors(points.size());
    math::parallel::for_each(some.count, [&](std::size_t i) {
      const Fr ratio = root.power(some.first + i);
      Fr next = over_size;
      for (Fr& factor : std::span(factors).subspan(i * shape_.height, shape_.height)) {
        factor = std::exchange(next, next * ratio);
      }
    });
    return math::scale_each(points, [&factors](std::size_t i) { return factors[i]; }, options_);
  }

  BasisMaker& maker_;
  const Basis& basis_;
  const std::size_t coset_;
  const TransformShape shape_;
  const std::size_t size_;
  const math::ScaleOptions options_;
};

template <class Params>
base::Status BasisMaker::make(const Basis& basis) {
  for (std::size_t coset = 0; coset < basis.cosets.size(); ++coset) {
    ZKP_CHECK(Transform<Params>(*this, basis, coset).run());
  }
  return {};
}

template base::Status BasisMaker::make<math::G1Params>(const Basis&);
template base::Status BasisMaker::make<math::G2Params>(const Basis&);

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
