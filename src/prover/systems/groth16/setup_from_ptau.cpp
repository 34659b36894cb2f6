#include <algorithm>
#include <atomic>

#include <fmt/format.h>

#include "prover/curve/msm.h"
#include "prover/job/progress_meter.h"
#include "prover/parallel/loops.h"
#include "prover/systems/groth16/key_shape.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::prover::groth16 {
namespace {

using base::Error;
using base::ErrorCode;

constexpr double kG2AdditionWork = 3;  // relative to an addition in G1

struct ColumnEntry {
  std::uint32_t row;
  Fr coefficient;
};

// A sparse matrix in column order. Column i has the entries from start[i] to start[i + 1] - 1.
struct Columns {
  std::vector<std::size_t> start;
  std::vector<ColumnEntry> entries;

  [[nodiscard]] std::span<const ColumnEntry> column(std::size_t wire) const {
    return std::span(entries).subspan(start[wire], start[wire + 1] - start[wire]);
  }
};

// Appends the rows 1 * wire i for i < extra_wires to `matrix`.
Columns columns_of(const circuit::SparseMatrix& matrix, std::uint32_t wire_count,
                   std::uint32_t extra_wires) {
  Columns columns;
  columns.start.resize(std::size_t{wire_count} + 1);
  for (const circuit::Term& term : matrix.terms) ++columns.start[term.wire + 1];
  for (std::uint32_t wire = 0; wire < extra_wires; ++wire) ++columns.start[wire + 1];
  for (std::uint32_t wire = 0; wire < wire_count; ++wire) {
    columns.start[wire + 1] += columns.start[wire];
  }
  columns.entries.resize(columns.start.back());
  std::vector<std::size_t> next(columns.start.begin(), columns.start.end() - 1);
  const auto row_count = static_cast<std::uint32_t>(matrix.row_count());
  for (std::uint32_t row = 0; row < row_count; ++row) {
    for (const circuit::Term& term : matrix.row(row)) {
      columns.entries[next[term.wire]++] = {row, term.coefficient};
    }
  }
  for (std::uint32_t wire = 0; wire < extra_wires; ++wire) {
    columns.entries[next[wire]++] = {row_count + wire, Fr::one()};
  }
  return columns;
}

// A matrix, and the point of the Lagrange basis for each of its rows.
template <class Params>
struct Source {
  const Columns& columns;
  const std::vector<curve::AffinePoint<Params>>& points;
};

// The point of one wire: the sum of coefficient * point over its columns in all sources. Most
// coefficients are 1 or -1 and need only an addition.
template <class Params>
base::Result<curve::JacobianPoint<Params>> combine(std::span<const Source<Params>> sources,
                                                   std::size_t wire, const Job& options) {
  auto sum = curve::JacobianPoint<Params>::infinity();
  std::vector<curve::AffinePoint<Params>> points;
  std::vector<field::Limbs> scalars;
  for (const Source<Params>& source : sources) {
    for (const ColumnEntry& entry : source.columns.column(wire)) {
      const auto& point = source.points[entry.row];
      if (entry.coefficient.is_one()) {
        sum = sum + point;
      } else if ((-entry.coefficient).is_one()) {
        sum = sum + -point;
      } else {
        points.push_back(point);
        scalars.push_back(entry.coefficient.to_standard());
      }
    }
  }
  ZKP_TRY(const auto rest, curve::msm(points, scalars, options.kernels, {.stop = options.stop}));
  return sum + rest;
}

// The points of the wires from first_wire to end_wire - 1.
template <class Params>
base::Result<std::vector<curve::AffinePoint<Params>>> combine_all(
    std::initializer_list<Source<Params>> sources, std::size_t first_wire, std::size_t end_wire,
    const Job& options) {
  std::vector<curve::JacobianPoint<Params>> sums(end_wire - first_wire);
  std::atomic<bool> stopped = false;
  parallel::for_each(end_wire - first_wire, [&](std::size_t index) {
    const std::size_t wire = first_wire + index;
    if (stopped || options.stop.stop_requested()) {
      stopped = true;
      return;
    }
    auto sum = combine<Params>(std::span(sources.begin(), sources.size()), wire, options);
    if (sum) {
      sums[wire - first_wire] = *sum;
    } else {
      stopped = true;  // msm() fails only if it is cancelled
    }
  });
  if (stopped) return Error{ErrorCode::cancelled, "the setup was cancelled"};
  return curve::to_affine_batch<Params>(sums);
}

base::Status check_powers(const formats::PowersOfTau& powers, std::uint32_t domain_log) {
  if (powers.domain_log != domain_log) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("powers of tau: prepared for a domain of 2^{} points, expected 2^{}",
                             powers.domain_log, domain_log)};
  }
  const std::size_t size = std::size_t{1} << domain_log;
  for (const std::size_t count :
       {powers.lagrange_tau_g1.size(), powers.lagrange_alpha_tau_g1.size(),
        powers.lagrange_beta_tau_g1.size(), powers.lagrange_tau_g2.size(), powers.h.size()}) {
    if (count != size) {
      return Error{ErrorCode::invalid_argument,
                   fmt::format("powers of tau: a section has {} points, expected {}", count, size)};
    }
  }
  return {};
}

void set_constants(const formats::PowersOfTau& powers, ProvingKey& key) {
  key.verifying.alpha1 = powers.alpha1;
  key.verifying.beta2 = powers.beta2;
  key.verifying.gamma2 = curve::g2_generator();
  key.verifying.delta2 = curve::g2_generator();
  key.beta1 = powers.beta1;
  key.delta1 = curve::g1_generator();
  key.h = powers.h;
}

}  // namespace

base::Result<ProvingKey> setup_from_ptau(const circuit::ConstraintSystem& system,
                                         const formats::PowersOfTau& powers, const Job& options) {
  ZKP_TRY(ProvingKey key, key_without_points(system));
  ZKP_CHECK(check_powers(powers, key.domain_log));
  set_constants(powers, key);

  const std::uint32_t first_private = key.public_count + 1;
  const Columns a = columns_of(system.a, key.wire_count, first_private);
  const Columns b = columns_of(system.b, key.wire_count, 0);
  const Columns c = columns_of(system.c, key.wire_count, 0);
  const auto size = [](const Columns& columns) {
    return static_cast<double>(columns.entries.size());
  };
  const double a_work = size(a), b_work = size(b), c_work = size(a) + size(b) + size(c);
  ProgressMeter meter(options.progress, a_work + (1 + kG2AdditionWork) * b_work + c_work);

  using G1Source = Source<curve::G1Params>;
  using G2Source = Source<curve::G2Params>;
  const G1Source a_tau{a, powers.lagrange_tau_g1}, b_tau{b, powers.lagrange_tau_g1};
  const G1Source a_beta{a, powers.lagrange_beta_tau_g1}, b_alpha{b, powers.lagrange_alpha_tau_g1};
  const G1Source c_tau{c, powers.lagrange_tau_g1};
  ZKP_TRY(key.a, combine_all({a_tau}, 0, key.wire_count, options));
  meter.add(a_work, "points of A");
  ZKP_TRY(key.b1, combine_all({b_tau}, 0, key.wire_count, options));
  meter.add(b_work, "points of B in G1");
  ZKP_TRY(key.b2, combine_all({G2Source{b, powers.lagrange_tau_g2}}, 0, key.wire_count, options));
  meter.add(kG2AdditionWork * b_work, "points of B in G2");
  ZKP_TRY(key.verifying.ic, combine_all({a_beta, b_alpha, c_tau}, 0, first_private, options));
  ZKP_TRY(key.c, combine_all({a_beta, b_alpha, c_tau}, first_private, key.wire_count, options));
  meter.add(c_work, "points of C");
  return key;
}

}  // namespace zkp::prover::groth16
