#include "prover/systems/groth16/preparation/prepare.h"

#include <algorithm>
#include <utility>

#include "prover/job/progress_meter.h"
#include "prover/poly/point_ntt.h"
#include "prover/poly/roots.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {
namespace {

using curve::AffinePoint;
using curve::G1Params;
using curve::ScaleOptions;

// The points U and V for each row of the domain.
struct DomainPoints {
  std::vector<G1Affine> u, v;
};

// Computes U and V from the key's points H, where F is the NTT and g the root of order 2 n:
//   T = -(2 / n) diag(g^k) F H,  U = F^-1 T,  V = -F^-1 diag(k) T
// F^-1 is F with negated indices, divided by n. That division is done with the factors of T.
base::Result<DomainPoints> domain_points(const ProvingKeyView& key, const ScaleOptions& options) {
  DomainPoints points{.u = key.h.copy(), .v = {}};
  ZKP_CHECK(poly::forward_points<G1Params>(points.u, options));
  const Fr g = poly::root_of_order(key.domain_log2 + 1);
  const Fr scale = -Fr::from_u64(2) * Fr::from_u64(key.domain_size()).squared().inverse();
  ZKP_CHECK(
      curve::scale_each(points.u, [&](std::size_t k) { return scale * g.power(k); }, options));
  points.v = points.u;
  ZKP_CHECK(curve::scale_each(points.v, [](std::size_t k) { return -Fr::from_u64(k); }, options));
  for (std::vector<G1Affine>* list : {&points.u, &points.v}) {
    ZKP_CHECK(poly::forward_points<G1Params>(*list, options));
    std::reverse(list->begin() + 1, list->end());
  }
  return points;
}

// Collects the points of a sum, omitting those that are infinity.
template <class Params>
class SumBuilder {
 public:
  explicit SumBuilder(std::size_t window_bits) { sum_.window_bits = window_bits; }

  void add(std::size_t number, const AffinePoint<Params>& point, bool is_long) {
    if (point.is_infinity()) return;
    if (is_long && sum_.window_bits != 0) {
      sum_.table_numbers.push_back(static_cast<std::uint32_t>(number));
      sum_.table.push_back(point);
    } else {
      sum_.plain_numbers.push_back(static_cast<std::uint32_t>(number));
      sum_.plain.push_back(point);
    }
  }
  void add_wires(base::UnalignedSpan<AffinePoint<Params>> points, const Structure& structure) {
    for (std::size_t i = 0; i < points.size(); ++i) add(i, points[i], structure.is_long[i]);
  }

  base::Result<NewSum<Params>> finish(const ScaleOptions& options) && {
    if (sum_.window_bits == 0) return std::move(sum_);
    if (PointCounts{sum_.table.size(), sum_.plain.size()}.table_count() > sum_.table.size()) {
      std::ranges::copy(std::exchange(sum_.plain, {}), std::back_inserter(sum_.table));
      std::ranges::copy(std::exchange(sum_.plain_numbers, {}),
                        std::back_inserter(sum_.table_numbers));
    }
    ZKP_CHECK(curve::extend_to_table(sum_.table, sum_.window_bits, options));
    return std::move(sum_);
  }

 private:
  NewSum<Params> sum_;
};

template <class Params>
PointCounts count_points(base::UnalignedSpan<AffinePoint<Params>> points, std::size_t first_wire,
                         const Structure& structure) {
  PointCounts counts;
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (points[i].is_infinity()) continue;
    ++(structure.is_long[first_wire + i] ? counts.long_count : counts.short_count);
  }
  return counts;
}

class Preparer {
 public:
  Preparer(const ProvingKeyView& key, const circuit::SparseMatrix* c, const Structure& structure)
      : key_(key), c_(c), structure_(structure) {
    if (c != nullptr) elimination_ = eliminate_wires(*c, structure, key.public_count);
    take_census();
  }

  [[nodiscard]] const Census& census() const { return census_; }

  base::Result<NewPreparedKey> run(const Plan& plan, const Job& job) && {
    const double total = 1 + static_cast<double>(multiplications_of(plan, census_));
    ProgressMeter meter(job.progress, total);
    const ScaleOptions options{job.kernels, job.stop,
                               [&](std::size_t count) { meter.add(double(count), "preparation"); }};
    NewPreparedKey prepared;
    prepared.quotient = plan.quotient;
    prepared.max_long_products = plan.max_long_products;
    if (plan.c_bits != 0 || plan.quotient != Quotient::coset) {
      ZKP_TRY(auto builder, points_of_c(plan, options));
      ZKP_TRY(prepared.c, std::move(builder).finish(options));
    }
    if (plan.a_bits != 0) {
      ZKP_TRY(prepared.a, table_of(key_.a, plan.a_bits, options));
    }
    if (plan.b_bits != 0) {
      ZKP_TRY(prepared.b, table_of(key_.b2, plan.b_bits, options));
    }
    if (plan.quotient == Quotient::folded) prepared.linear_check = std::move(elimination_.check);
    meter.add(total, "preparation");
    return prepared;
  }

 private:
  void take_census() {
    census_.a = count_points(key_.a, 0, structure_);
    census_.b = count_points(key_.b2, 0, structure_);
    census_.wires_of_c = count_points(key_.c, key_.public_count + 1, structure_);
    census_.wire_count = key_.wire_count;
    census_.domain_size = key_.domain_size();
    for (const Structure::Row& row : structure_.rows) {
      if (row.has_a || row.has_b) ++census_.used_rows;
      if (!row.has_product()) continue;
      ++(row.has_long ? census_.products.long_count : census_.products.short_count);
    }
    if (c_ == nullptr) return;
    const auto& removed = elimination_.is_removed;
    census_.c = {std::size_t(std::count(removed.begin(), removed.end(), true)), c_->terms.size()};
  }

  template <class Params>
  base::Result<NewSum<Params>> table_of(base::UnalignedSpan<AffinePoint<Params>> points,
                                        std::size_t window_bits,
                                        const ScaleOptions& options) const {
    SumBuilder<Params> builder(window_bits);
    builder.add_wires(points, structure_);
    return std::move(builder).finish(options);
  }

  base::Result<SumBuilder<G1Params>> points_of_c(const Plan& plan,
                                                 const ScaleOptions& options) const {
    const ValueNumbers numbers(key_);
    std::vector<G1Affine> wires(key_.wire_count);
    for (std::size_t i = 0; i < key_.c.size(); ++i) wires[key_.public_count + 1 + i] = key_.c[i];
    SumBuilder<G1Params> builder(plan.c_bits);
    if (plan.quotient == Quotient::coset) {
      builder.add_wires(wires, structure_);
      for (std::size_t i = 0; i < key_.h.size(); ++i) {
        builder.add(numbers.quotient + i, key_.h[i], true);
      }
      return builder;
    }
    ZKP_TRY(const DomainPoints domain, domain_points(key_, options));
    if (plan.quotient == Quotient::folded) ZKP_CHECK(fold(wires, domain.v, options));
    builder.add_wires(wires, structure_);
    for (std::size_t i = 0; i < key_.domain_size(); ++i) {
      const Structure::Row& row = structure_.rows[i];
      if (row.has_a || row.has_b) builder.add(numbers.quotient + i, domain.u[i], true);
      if (row.has_product() && plan.quotient == Quotient::domain) {
        builder.add(numbers.products + i, domain.v[i], row.has_long);
      }
    }
    return builder;
  }

  // Folds V into the wires' points, because for a valid witness w the products equal C w.
  base::Status fold(std::span<G1Affine> wires, std::span<const G1Affine> v,
                    const ScaleOptions& options) const {
    std::vector<curve::Multiple> multiples;
    for (std::uint32_t row = 0; row < c_->row_count(); ++row) {
      if (!structure_.rows[row].has_product()) continue;
      for (const circuit::Term& term : c_->row(row)) {
        multiples.push_back({term.wire, row, term.coefficient});
      }
    }
    ZKP_CHECK(curve::add_multiples(wires, multiples, v, options));
    for (const auto& round : elimination_.rounds) {
      ZKP_CHECK(curve::add_multiples(wires, round, wires, options));
    }
    for (std::size_t wire = 0; wire < wires.size(); ++wire) {
      if (elimination_.is_removed[wire]) wires[wire] = G1Affine::infinity();
    }
    return {};
  }

  const ProvingKeyView& key_;
  const circuit::SparseMatrix* const c_;
  const Structure& structure_;
  Elimination elimination_;
  Census census_;
};

}  // namespace

base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circuit::SparseMatrix* c,
                                     std::uint64_t memory_bytes, const Job& job) {
  // The analysis holds the matrix C, the elimination's multiples, and arrays of wires and rows.
  constexpr std::uint64_t kTermBytes = sizeof(circuit::Term) + sizeof(curve::Multiple);
  constexpr std::uint64_t kWireBytes = 64;
  const std::uint64_t analysis_bytes = (c != nullptr ? c->terms.size() * kTermBytes : 0) +
                                       key.wire_count * kWireBytes +
                                       key.domain_size() * sizeof(Structure::Row);
  if (analysis_bytes > memory_bytes) return NewPreparedKey{};
  ZKP_TRY(const Structure structure, structure_of(key, c));
  Preparer preparer(key, c, structure);
  const Plan plan = choose_plan(preparer.census(), memory_bytes - analysis_bytes);
  return std::move(preparer).run(plan, job);
}

base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circuit::SparseMatrix* c,
                                     const Structure& structure, const Plan& plan, const Job& job) {
  return Preparer(key, c, structure).run(plan, job);
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
