#include "prover/systems/groth16/preparation/plan.h"

#include <bit>
#include <limits>

namespace zkp::prover::groth16::inline ZKP_CURVE {
namespace {

// These costs were measured, in units of one addition in G1.
constexpr double kG2Addition = 2.3;
constexpr double kShortValue = 0.6;      // The cost of an MSM term with a short scalar.
constexpr double kNttValue = 0.055;      // The cost of one value in one layer of an NTT.
constexpr double kTerm = 0.15;           // The cost of one term of the matrices A and B.
constexpr double kMultiplication = 200;  // The cost of multiplying a point by a scalar.
// The extra cost of a row whose product (A w) (B w) was expected to be short, but is long.
constexpr double kLongProduct = 20;

// This share of the rows of bits is not all 0. It was measured with SHA-256.
constexpr double kOften = 0.62;
// The model assumes that this share of all witnesses is unlike the reference.
constexpr double kUnlike = 0.1;
// A preparation must pay for itself within this many proofs.
constexpr double kProofs = 2000;

PointCounts operator+(const PointCounts& a, const PointCounts& b) {
  return {a.always + b.always, a.often + b.often, a.rarely + b.rarely,
          a.short_scalar + b.short_scalar};
}

PointCounts points_of_c(const Plan& plan, const Census& census) {
  const auto& [u, v] = census.rows_with(plan.rows);
  if (plan.quotient == Quotient::folded) return census.c->remaining_wires + u;
  if (plan.quotient == Quotient::domain) return census.wires_of_c + u + v;
  return census.wires_of_c + PointCounts{census.domain_size};
}

std::size_t layers_of(const Census& census) {
  return static_cast<std::size_t>(std::countr_zero(census.domain_size));
}

std::size_t long_scalars_of(const PointCounts& points) {
  return points.always + static_cast<std::size_t>(kOften * double(points.often));
}

// `unlike` is the share of the proofs that use the rarely used points.
double cost_of_sum(const PointCounts& points, const Tables& tables, double unlike) {
  const auto cost = [](std::size_t row_bits, std::size_t count) {
    return curve::table_msm_cost(row_bits == 0 ? curve::kMaxRowBits : row_bits, count);
  };
  return kShortValue * double(points.short_scalar) + cost(tables.usual, long_scalars_of(points)) +
         unlike * cost(tables.rare, points.rarely);
}

double cost_of_c(const Plan& plan, const Census& census, double unlike) {
  const double ntt = kNttValue * double(census.domain_size * layers_of(census));
  const double ntt_count = plan.quotient == Quotient::coset ? 6 : 4;
  return ntt_count * ntt + cost_of_sum(points_of_c(plan, census), plan.c, unlike);
}

double cost_of_proof(const Plan& plan, const Census& census, double unlike) {
  return cost_of_sum(census.a, plan.a, unlike) +
         kG2Addition * cost_of_sum(census.b, plan.b, unlike) + cost_of_c(plan, census, unlike) +
         kTerm * double(census.terms_of_a + census.terms_of_b);
}

// Returns the average cost of a proof, including its fraction of the cost of the preparation.
double cost_of(const Plan& plan, const Census& census) {
  return cost_of_proof(plan, census, kUnlike) +
         kMultiplication * double(multiplications_of(plan, census)) / kProofs;
}

struct Sizes {
  std::uint64_t tables = 0, all = 0;

  void add(const PointCounts& points, const Tables& its_tables, std::uint64_t point_bytes) {
    const auto further_rows = [](std::size_t bits) -> std::uint64_t {
      return bits == 0 ? 0 : curve::table_rows(bits) - 1;
    };
    const std::uint64_t table_bytes = (further_rows(its_tables.usual) * points.usual() +
                                       further_rows(its_tables.rare) * points.rarely) *
                                      point_bytes;
    tables += table_bytes;
    all += table_bytes + points.all() * (point_bytes + sizeof(std::uint32_t));
  }
};

bool fits(const Plan& plan, const Census& census, std::uint64_t memory_bytes) {
  const std::uint64_t wires = census.wire_count, rows = census.domain_size;
  Sizes sizes;
  if (plan.a.any()) sizes.add(census.a, plan.a, sizeof(G1Affine));
  if (plan.b.any()) sizes.add(census.b, plan.b, sizeof(G2Affine));
  std::uint64_t work = 0;
  if (plan.has_points_for_c()) {
    sizes.add(points_of_c(plan, census), plan.c, sizeof(G1Affine));
    work += (wires + 2 * rows) * sizeof(G1Affine);
  }
  if (plan.quotient == Quotient::folded) sizes.all += wires * sizeof(Fr);
  if (plan.rows != RowReference::none) {
    if (census.has_examples) sizes.add(census.wires_of_c, {}, sizeof(G1Affine));
    work += (wires + 2 * rows) * sizeof(G1Affine) + (wires + 3 * rows) * sizeof(Fr);
  }
  return sizes.tables <= kMaxTableBytes && sizes.all + std::max(sizes.all, work) <= memory_bytes;
}

// A table of rarely used points has two windows in each row. It is half as large, and only a little
// slower when all of it is used.
std::vector<Tables> choices_of_tables(const PointCounts& points) {
  std::vector<Tables> choices(1);
  if (points.always + points.often != 0) {
    choices.push_back({.usual = curve::fastest_row_bits(long_scalars_of(points))});
  }
  if (points.rarely != 0) {
    choices.push_back({choices.back().usual, curve::fastest_row_bits(points.rarely, 2)});
  }
  return choices;
}

// Returns a plan without tables for each way to compute the quotient.
std::vector<Plan> choices_of_quotient(const Census& census) {
  std::vector<Plan> choices(1);
  for (const Quotient quotient : {Quotient::domain, Quotient::folded}) {
    if (quotient == Quotient::folded && !census.c) continue;
    choices.insert(choices.end(), {{quotient}, {quotient, RowReference::both}});
    if (census.has_examples) continue;  // A row is 0 only if both of its factors are.
    choices.insert(choices.end(), {{quotient, RowReference::a}, {quotient, RowReference::b}});
  }
  return choices;
}

// Returns the number of long products from which the key's own points are faster than the plan's.
std::uint64_t max_long_products_of(const Plan& plan, const Census& census) {
  const PointCounts& products = census.rows_with(plan.rows).v;
  const double gain = std::max(0.0, cost_of_c(Plan{}, census, 1) - cost_of_c(plan, census, 0));
  return products.always + std::uint64_t(gain / kLongProduct);
}

}  // namespace

Plan choose_plan(const Census& census, std::uint64_t memory_bytes) {
  Plan best;
  // Columns refer to their scalars by 32-bit indices.
  if (census.wire_count + 2 * census.domain_size > std::numeric_limits<std::int32_t>::max()) {
    return best;
  }
  double best_cost = cost_of(best, census);
  for (const Plan& without_tables : choices_of_quotient(census)) {
    for (const Tables& a : choices_of_tables(census.a)) {
      for (const Tables& b : choices_of_tables(census.b)) {
        for (const Tables& c : choices_of_tables(points_of_c(without_tables, census))) {
          const Plan plan{without_tables.quotient, without_tables.rows, a, b, c};
          const double cost = cost_of(plan, census);
          if (cost >= best_cost || !fits(plan, census, memory_bytes)) continue;
          best = plan;
          best_cost = cost;
        }
      }
    }
  }
  if (best.quotient == Quotient::domain)
    best.max_long_products = max_long_products_of(best, census);
  return best;
}

double cost_of_proof(const Plan& plan, const Census& census) {
  return cost_of_proof(plan, census, 0);
}

std::size_t multiplications_of(const Plan& plan, const Census& census) {
  const auto columns_of = [](const PointCounts& points, const Tables& tables) {
    return (tables.usual != 0 ? points.usual() : 0) + (tables.rare != 0 ? points.rarely : 0);
  };
  std::size_t count = columns_of(census.a, plan.a) + columns_of(census.b, plan.b) +
                      columns_of(points_of_c(plan, census), plan.c);
  const std::size_t rows = census.domain_size, transform = rows / 2 * layers_of(census);
  if (plan.quotient != Quotient::coset) count += 3 * transform + 2 * rows;
  if (plan.quotient == Quotient::folded) count += census.c->term_count;
  const std::size_t linear_part =
      2 * transform + (plan.quotient == Quotient::domain ? 4 : 3) * rows;
  if (includes_a(plan.rows)) count += linear_part + census.terms_of_b;
  if (includes_b(plan.rows)) count += linear_part + census.terms_of_a;
  return count;
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
