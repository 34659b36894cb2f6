#include "prover/systems/groth16/preparation/prepare.h"

#include <algorithm>
#include <bit>
#include <utility>

#include <fmt/format.h>

#include "prover/job.h"
#include "prover/systems/groth16/preparation/row_points.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using math::ScaleOptions;

// Collects the points of a sum, omitting those that are infinity, and makes its tables.
template <class Point>
class SumBuilder {
 public:
  void add(std::size_t number, const Point& point, Use use) {
    if (point.is_infinity()) return;
    points_.push_back(point);
    numbers_.push_back(static_cast<std::uint32_t>(number));
    uses_.push_back(use);
    counts_.add(use);
  }
  void add_wires(base::UnalignedSpan<Point> points, const Structure& structure) {
    for (std::size_t i = 0; i < points.size(); ++i) add(i, points[i], use_of_wire(structure, i));
  }

  base::Result<NewPreparedKey::Sum<Point>> finish(const Tables& tables,
                                                  const ScaleOptions& options) && {
    NewPreparedKey::Sum<Point> sum(3);
    auto &plain = sum[0], &usual = sum[1], &rare = sum[2];
    usual.row_bits = tables.usual;
    rare.row_bits = tables.rare;
    rare.is_rarely_used = true;
    for (std::size_t i = 0; i < points_.size(); ++i) {
      auto* columns = uses_[i] == Use::rarely && tables.rare != tables.usual ? &rare : &usual;
      if (columns->row_bits == 0 || (uses_[i] == Use::short_scalar && !counts_.table_has_short())) {
        columns = &plain;
      }
      columns->numbers.push_back(numbers_[i]);
      columns->points.push_back(points_[i]);
    }
    *this = {};
    // The plain points stay, because a sum without a ColumnGroup would be missing.
    const auto is_empty = [](const auto& columns) { return columns.numbers.empty(); };
    sum.erase(std::remove_if(sum.begin() + 1, sum.end(), is_empty), sum.end());
    for (auto& table : std::span(sum).subspan(1)) {
      ZKP_CHECK(math::extend_to_table(table.points, table.row_bits, options));
    }
    return sum;
  }

 private:
  std::vector<Point> points_;
  std::vector<std::uint32_t> numbers_;
  std::vector<Use> uses_;
  PointCounts counts_;
};

class Preparer {
 public:
  Preparer(const ProvingKeyView& key, const circom::SparseMatrix* c, const Structure& structure)
      : key_(key),
        c_(c),
        structure_(structure),
        elimination_(c != nullptr ? eliminate_wires(*c, structure, key.public_count)
                                  : Elimination()),
        census_(take_census(key, structure, c, elimination_)) {}

  [[nodiscard]] const Census& census() const { return census_; }

  base::Result<NewPreparedKey> run(const Plan& plan, const Job& job) && {
    const double total = 1 + static_cast<double>(multiplications_of(plan, census_));
    ProgressMeter meter(job.progress, total);
    const ScaleOptions options{job.kernels, job.stop,
                               [&](std::size_t count) { meter.add(double(count), "preparation"); }};
    prepared_.quotient = plan.quotient;
    prepared_.max_long_products = plan.max_long_products;
    prepared_.falls_back_to_coset = plan.falls_back_to_coset;
    if (structure_.has_references || plan.rows != BaselineRows::none) {
      ZKP_CHECK(begin_baseline(plan.rows, options));
    }
    if (plan.has_points_for_c()) {
      ZKP_TRY(auto builder, points_of_c(plan, options));
      ZKP_TRY(prepared_.c, std::move(builder).finish(plan.c, options));
    }
    if (plan.a.any()) {
      ZKP_TRY(prepared_.a, sum_of_wires(key_.a, plan.a, options));
    }
    if (plan.b.any()) {
      ZKP_TRY(prepared_.b, sum_of_wires(key_.b2, plan.b, options));
    }
    if (plan.quotient == Quotient::folded) prepared_.linear_check = std::move(elimination_.check);
    meter.add(total, "preparation");
    return std::move(prepared_);
  }

 private:
  template <class Point>
  base::Result<NewPreparedKey::Sum<Point>> sum_of_wires(base::UnalignedSpan<Point> points,
                                                        const Tables& tables,
                                                        const ScaleOptions& options) const {
    SumBuilder<Point> builder;
    builder.add_wires(points, structure_);
    return std::move(builder).finish(tables, options);
  }

  // Returns the sum of the baseline's values times the points of the wires from `first_wire` on.
  template <class Params>
  base::Result<math::JacobianPoint<Params>> times_baseline(
      base::UnalignedSpan<math::AffinePoint<Params>> points, const ScaleOptions& options,
      std::size_t first_wire = 0) const {
    const std::span values = structure_.baseline;
    const auto used = values.subspan(std::min(first_wire, values.size()));
    return math::msm(points.subspan(0, used.size()), used, options.kernels, msm_options(options));
  }

  // Gives the baseline its constants for the key's own points.
  base::Status begin_baseline(BaselineRows rows, const ScaleOptions& options) {
    ZKP_TRY(const math::G1 a, times_baseline(key_.a, options));
    ZKP_TRY(const math::G2 b, times_baseline(key_.b2, options));
    ZKP_TRY(const math::G1 c, times_baseline(key_.c, options, key_.public_count + 1));
    prepared_.baseline = {
        structure_.baseline, rows, {.a = a.to_affine(), .c = c.to_affine(), .b = b.to_affine()}};
    return {};
  }

  base::Result<SumBuilder<G1Affine>> points_of_c(const Plan& plan, const ScaleOptions& options) {
    const ValueNumbers numbers(key_);
    std::vector<G1Affine> wires(key_.wire_count);
    for (std::size_t i = 0; i < key_.c.size(); ++i) wires[key_.public_count + 1 + i] = key_.c[i];
    SumBuilder<G1Affine> builder;
    if (plan.quotient == Quotient::coset) {
      builder.add_wires(wires, structure_);
      for (std::size_t i = 0; i < key_.h.size(); ++i) {
        builder.add(numbers.quotient + i, key_.h[i], Use::always);
      }
      return builder;
    }
    ZKP_TRY(const RowPoints rows, row_points(key_, options));
    ZKP_CHECK(fold_into(wires, rows, plan, options));
    builder.add_wires(wires, structure_);
    for (std::size_t i = 0; i < key_.domain_size(); ++i) {
      const Structure::Row& row = structure_.rows[i];
      if (row.has_a || row.has_b) {
        builder.add(numbers.quotient + i, rows.u[i], use_of_u(row, plan.rows));
      }
      if (row.has_product() && plan.quotient == Quotient::domain) {
        builder.add(numbers.products + i, rows.v[i], use_of_v(row, plan.rows));
      }
    }
    return builder;
  }

  // Moves all parts of the quotient that are linear in the witness to the points of the wires.
  base::Status fold_into(std::span<G1Affine> wires, const RowPoints& rows, const Plan& plan,
                         const ScaleOptions& options) {
    if (plan.quotient == Quotient::folded) {
      const auto has_product = [this](std::size_t i) { return structure_.rows[i].has_product(); };
      ZKP_CHECK(fold_products(wires, *c_, has_product, rows, options));
    }
    math::G1 constant = math::G1::infinity();
    if (plan.rows != BaselineRows::none) {
      if (structure_.has_references) {
        ZKP_TRY(prepared_.without_baseline,
                sum_without_baseline({wires.begin(), wires.end()}, plan, options));
      }
      ZKP_TRY(constant,
              fold_baseline(wires, key_, *prepared_.baseline, plan.quotient, rows, options));
    }
    ZKP_CHECK(eliminate(wires, plan, options));
    if (!prepared_.baseline) return {};
    ZKP_TRY(const math::G1 of_wires, times_baseline<math::G1Params>(wires, options));
    prepared_.baseline->constants.c = (constant + of_wires).to_affine();
    return {};
  }

  base::Result<NewPreparedKey::Sum<G1Affine>> sum_without_baseline(
      std::vector<G1Affine> wires, const Plan& plan, const ScaleOptions& options) const {
    ZKP_CHECK(eliminate(wires, plan, options));
    SumBuilder<G1Affine> builder;
    for (std::size_t wire = 0; wire < wires.size(); ++wire) {
      builder.add(wire, wires[wire], structure_.is_long[wire] ? Use::rarely : Use::short_scalar);
    }
    for (std::size_t i = 0; plan.falls_back_to_coset && i < key_.h.size(); ++i) {
      builder.add(ValueNumbers(key_).quotient + i, key_.h[i], Use::rarely);
    }
    return std::move(builder).finish(tables_without_baseline(plan, census_), options);
  }

  base::Status eliminate(std::span<G1Affine> wires, const Plan& plan,
                         const ScaleOptions& options) const {
    if (plan.quotient != Quotient::folded) return {};
    for (const auto& round : elimination_.rounds) {
      ZKP_CHECK(math::add_multiples(wires, round, wires, options));
    }
    for (std::size_t wire = 0; wire < wires.size(); ++wire) {
      if (elimination_.is_removed[wire]) wires[wire] = G1Affine::infinity();
    }
    return {};
  }

  const ProvingKeyView& key_;
  const circom::SparseMatrix* const c_;
  const Structure& structure_;
  Elimination elimination_;
  const Census census_;
  NewPreparedKey prepared_;
};

// The analysis holds the matrix C, the elimination's multiples, and arrays of wires and rows.
std::uint64_t analysis_bytes_of(const ProvingKeyView& key, const circom::SparseMatrix* c,
                                std::size_t reference_count) {
  constexpr std::uint64_t kTermBytes = sizeof(circom::Term) + sizeof(math::Multiple);
  constexpr std::uint64_t kWireBytes = 64;
  // The baseline is held three times at the end, and each reference has a hash of each value.
  const std::uint64_t reference_bytes =
      reference_count == 0 ? 0 : 3 * sizeof(Fr) + 8 * reference_count;
  return (c != nullptr ? c->terms.size() * kTermBytes : 0) +
         key.wire_count * (kWireBytes + reference_bytes) +
         key.domain_size() * sizeof(Structure::Row);
}

base::Result<double> cost_without_references(const ProvingKeyView& key,
                                             const PrepareOptions& options) {
  const std::uint64_t memory_bytes = options.memory_bytes - analysis_bytes_of(key, options.c, 0);
  ZKP_TRY(const Structure structure, structure_of(key, options.c));
  const Preparer preparer(key, options.c, structure);
  return cost_of_proof(choose_plan(preparer.census(), memory_bytes), preparer.census());
}

base::Result<NewPreparedKey> points_for_uniform_work(const ProvingKeyView& key,
                                                     const PrepareOptions& options,
                                                     const Job& job) {
  const std::uint64_t analysis_bytes = analysis_bytes_of(key, options.c, 0);
  if (analysis_bytes > options.memory_bytes) return NewPreparedKey{};
  ZKP_TRY(Structure structure, structure_of(key, options.c));
  assume_uniform_work(structure, options.ranges);
  Preparer preparer(key, options.c, structure);
  const Plan plan = choose_plan(preparer.census(), options.memory_bytes - analysis_bytes);
  return std::move(preparer).run(plan, job);
}

}  // namespace

base::Result<Prepared> prepare(const ProvingKeyView& key, const PrepareOptions& options,
                               const Job& job) {
  if (plan_work(options.timing).is_uniform) {
    ZKP_TRY(NewPreparedKey prepared, points_for_uniform_work(key, options, job));
    prepared.timing = options.timing;
    if (2 * std::span(options.ranges).size_bytes() <= options.memory_bytes)
      prepared.ranges = options.ranges;
    return Prepared{std::move(prepared)};
  }
  const std::uint64_t analysis_bytes = analysis_bytes_of(key, options.c, options.references.size());
  if (analysis_bytes > options.memory_bytes) {
    if (options.references.empty()) return Prepared{};
    return base::Error{base::ErrorCode::resource_exhausted,
                       fmt::format("a preparation with baselines needs more than {} MiB of memory, "
                                   "and may take {} MiB",
                                   analysis_bytes >> 20, options.memory_bytes >> 20)};
  }
  const std::uint64_t memory_bytes = options.memory_bytes - analysis_bytes;
  std::optional<double> cost_without;
  if (!options.references.empty()) {
    ZKP_TRY(cost_without, cost_without_references(key, options));
  }
  if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "cancelled"};
  ZKP_TRY(const Structure structure, structure_of(key, options.c, options.references));
  Preparer preparer(key, options.c, structure);
  const Plan plan = choose_plan(preparer.census(), memory_bytes, cost_without);
  const double cost = cost_of_proof(plan, preparer.census());
  ZKP_TRY(NewPreparedKey prepared, std::move(preparer).run(plan, job));
  return Prepared{std::move(prepared), std::max(0.0, 1 - cost / cost_without.value_or(cost))};
}

base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circom::SparseMatrix* c,
                                     const Structure& structure, const Plan& plan, const Job& job) {
  return Preparer(key, c, structure).run(plan, job);
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
