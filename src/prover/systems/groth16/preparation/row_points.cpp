#include "prover/systems/groth16/preparation/row_points.h"

#include <algorithm>
#include <bit>

#include "prover/math/ntt/domain.h"
#include "prover/math/ntt/point_ntt.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/points/affine_adder.h"
#include "prover/systems/groth16/quotient.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using math::G1Params;
using math::ScaleOptions;
using Points = std::vector<G1Affine>;

// Applies n F^-1, which is the NTT F with negated indices.
base::Status transform_back(Points& points, const ScaleOptions& options) {
  ZKP_CHECK(math::forward_points<G1Params>(points, options));
  std::reverse(points.begin() + 1, points.end());
  return {};
}

// Computes sums[i] += factors[i] * points[i].
base::Status add_products(Points& sums, std::span<const Fr> factors, Points points,
                          const ScaleOptions& options) {
  ZKP_CHECK(math::scale_each(points, [factors](std::size_t i) { return factors[i]; }, options));
  math::AffineAdder<G1Params> adder(options.kernels);
  for (std::size_t i = 0; i < sums.size(); ++i) adder.add(&sums[i], sums[i], points[i]);
  adder.flush();
  return {};
}

// Returns the points P(x), with which Q(y, x) = Q(x, y) is the sum of y[i] * P(x)[i]:
//   P(x) = F^-1 diag(k) F (x * U) + (D x) * U, plus x * V with Quotient::domain
base::Result<Points> linear_part(std::span<const Fr> x, Quotient quotient, const RowPoints& rows,
                                 const ScaleOptions& options) {
  Points points = rows.u;
  const Fr size_inverse = Fr::from_u64(x.size()).inverse();
  ZKP_CHECK(math::scale_each(points, [&](std::size_t i) { return x[i] * size_inverse; }, options));
  ZKP_CHECK(math::forward_points<G1Params>(points, options));
  ZKP_CHECK(math::scale_each(points, [](std::size_t k) { return Fr::from_u64(k); }, options));
  ZKP_CHECK(transform_back(points, options));

  std::vector<Fr> derivative(x.begin(), x.end());
  const math::Domain domain(static_cast<std::size_t>(std::countr_zero(x.size())), options.kernels);
  ZKP_CHECK(domain.to_derivative(derivative, options.stop));
  ZKP_CHECK(add_products(points, derivative, rows.u, options));
  if (quotient == Quotient::domain) ZKP_CHECK(add_products(points, x, rows.v, options));
  return points;
}

// Adds multiples of the points of rows to the points of wires, without holding all terms at once.
class TermAdder {
 public:
  TermAdder(std::span<G1Affine> wires, const Points& rows, const ScaleOptions& options)
      : wires_(wires), rows_(rows), options_(options) {}

  base::Status add(std::uint32_t wire, std::uint32_t row, const Fr& coefficient) {
    constexpr std::size_t kAtOnce = 32768;
    terms_.push_back({wire, row, coefficient});
    return terms_.size() == kAtOnce ? flush() : base::Status();
  }
  base::Status flush() {
    ZKP_CHECK(math::add_multiples(wires_, terms_, rows_, options_));
    terms_.clear();
    return {};
  }

 private:
  std::span<G1Affine> wires_;
  const Points& rows_;
  const ScaleOptions& options_;
  std::vector<math::Multiple> terms_;
};

// Adds M_ij * points[i] to the point of wire j, where M is A for matrix 0, and B for matrix 1.
base::Status fold_matrix(std::span<G1Affine> wires, const ProvingKeyView& key, std::uint32_t matrix,
                         const Points& points, const ScaleOptions& options) {
  TermAdder adder(wires, points, options);
  for (std::size_t i = 0; i < key.terms.size(); ++i) {
    const KeyTerm term = key.terms[i];
    if (term.matrix != matrix) continue;
    if (term.row >= points.size() || term.wire >= wires.size()) return key_was_changed();
    // Read in Montgomery form, the stored number is the coefficient times 2^256.
    const Fr stored{std::bit_cast<math::Uint256>(term.coefficient_r2)};
    ZKP_CHECK(adder.add(term.wire, term.row, Fr{stored.to_standard()}));
  }
  return adder.flush();
}

}  // namespace

// Computes U and V from the key's points H, where g is the root of unity of order 2 n:
//   T = -(2 / n) diag(g^k) F H,  U = F^-1 T,  V = -F^-1 diag(k) T
// With QuotientBasis::powers, T is H / n. The division by n of F^-1 is done with the factors of T.
base::Result<RowPoints> row_points(const ProvingKeyView& key, const ScaleOptions& options) {
  RowPoints points{.u = key.h.copy(), .v = {}};
  Fr g = Fr::one(), scale = Fr::from_u64(key.domain_size()).squared().inverse();
  if (key.h_basis == QuotientBasis::odd_coset) {
    ZKP_CHECK(math::forward_points<G1Params>(points.u, options));
    g = math::root_of_order(key.domain_log2 + 1);
    scale = -(scale + scale);
  }
  ZKP_CHECK(math::scale_each(points.u, [&](std::size_t k) { return scale * g.power(k); }, options));
  points.v = points.u;
  ZKP_CHECK(math::scale_each(points.v, [](std::size_t k) { return -Fr::from_u64(k); }, options));
  ZKP_CHECK(transform_back(points.u, options));
  ZKP_CHECK(transform_back(points.v, options));
  return points;
}

base::Status fold_products(std::span<G1Affine> wires, const circom::SparseMatrix& c,
                           const std::function<bool(std::size_t row)>& has_product,
                           const RowPoints& rows, const ScaleOptions& options) {
  TermAdder adder(wires, rows.v, options);
  for (std::uint32_t row = 0; row < c.row_count(); ++row) {
    if (!has_product(row)) continue;
    for (const circom::Term& term : c.row(row)) {
      ZKP_CHECK(adder.add(term.wire, row, term.coefficient));
    }
  }
  return adder.flush();
}

base::Result<math::G1> fold_baseline(std::span<G1Affine> wires, const ProvingKeyView& key,
                                     const Baseline& baseline, Quotient quotient,
                                     const RowPoints& rows, const ScaleOptions& options) {
  std::vector<math::Uint256> values = baseline.values;
  values.resize(key.wire_count);
  ZKP_TRY(const RowValues of_baseline,
          evaluate_rows(key, {values, values}, options.kernels, options.stop));
  const std::span<const Fr> a0 = of_baseline.a.reveal(), b0 = of_baseline.b.reveal();
  if (includes_a(baseline.rows)) {
    ZKP_TRY(const Points points, linear_part(a0, quotient, rows, options));
    ZKP_CHECK(fold_matrix(wires, key, 1, points, options));
  }
  if (!includes_b(baseline.rows)) return math::G1::infinity();
  ZKP_TRY(const Points points, linear_part(b0, quotient, rows, options));
  ZKP_CHECK(fold_matrix(wires, key, 0, points, options));
  if (!includes_a(baseline.rows)) return math::G1::infinity();
  values.resize(a0.size());
  std::ranges::transform(a0, values.begin(), [](const Fr& a) { return (-a).to_standard(); });
  return math::msm(points, values, options.kernels, msm_options(options));
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
