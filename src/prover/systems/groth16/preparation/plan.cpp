#include "prover/systems/groth16/preparation/plan.h"

#include <bit>
#include <limits>
#include <tuple>

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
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
// The model assumes that this share of all witnesses is unlike the baseline.
constexpr double kUnlike = 0.1;
// The proof of such a witness may cost this many times as much as without a baseline.
constexpr double kMaxUnlikeCost = 1.1;
// A rarely used table counts with this cost for each byte, since each process checks all of it.
constexpr double kRareByte = 0.001;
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

// Returns the points of PreparedKey::without_baseline, which all count as rarely used.
PointCounts points_without_baseline(const Plan& plan, const Census& census) {
  if (!census.has_references || plan.rows == BaselineRows::none) return {};
  const PointCounts wires =
      plan.quotient == Quotient::folded ? census.c->remaining_wires : census.wires_of_c;
  const std::size_t rows = plan.falls_back_to_coset ? census.domain_size : 0;
  return {.rarely = wires.always + wires.rarely + rows, .short_scalar = wires.short_scalar};
}

double cost_of_sum(const PointCounts& points, const Tables& tables, Likeness witness) {
  const auto cost = [](std::size_t row_bits, std::size_t count) {
    return math::table_msm_cost(row_bits == 0 ? math::kMaxRowBits : row_bits, count);
  };
  const std::size_t usual = long_scalars_of(points);
  const std::size_t rare = witness == Likeness::unlike_baseline ? points.rarely : 0;
  return kShortValue * double(points.short_scalar) +
         (tables.usual == tables.rare ? cost(tables.usual, usual + rare)
                                      : cost(tables.usual, usual) + cost(tables.rare, rare));
}

double cost_of_ntts(Quotient quotient, const Census& census) {
  return (quotient == Quotient::coset ? 6 : 4) * kNttValue *
         double(census.domain_size * layers_of(census));
}

double cost_of_c(const Plan& plan, const Census& census, Likeness witness) {
  return cost_of_ntts(plan.quotient, census) +
         cost_of_sum(points_of_c(plan, census), plan.c, witness);
}

// Returns the cost of C in a proof with Quotient::domain that has too many long products.
double cost_of_fallback(const Plan& plan, const Census& census) {
  if (!plan.falls_back_to_coset) return cost_of_c(Plan{}, census, Likeness::unlike_baseline);
  return cost_of_ntts(Quotient::coset, census) + cost_of_sum(points_without_baseline(plan, census),
                                                             tables_without_baseline(plan, census),
                                                             Likeness::unlike_baseline);
}

struct Sizes {
  std::uint64_t tables = 0, rare_tables = 0, all = 0;

  void add(const PointCounts& points, const Tables& its_tables, std::uint64_t point_bytes) {
    const auto further_rows = [](std::size_t bits) -> std::uint64_t {
      return bits == 0 ? 0 : math::table_rows(bits) - 1;
    };
    const std::uint64_t table_bytes = (further_rows(its_tables.usual) * points.usual() +
                                       further_rows(its_tables.rare) * points.rarely) *
                                      point_bytes;
    tables += table_bytes;
    rare_tables += further_rows(its_tables.rare) * points.rarely * point_bytes;
    all += table_bytes + points.all() * (point_bytes + sizeof(std::uint32_t));
  }
};

// Returns the average cost of a proof with its share of the preparation, or infinity if the plan
// does not fit into the memory.
double cost_of(const Plan& plan, const Census& census, std::uint64_t memory_bytes,
               double max_unlike_cost) {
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
  if (plan.rows != BaselineRows::none) {
    sizes.add(points_without_baseline(plan, census), tables_without_baseline(plan, census),
              sizeof(G1Affine));
    work += (wires + 2 * rows) * sizeof(G1Affine) + (wires + 3 * rows) * sizeof(Fr);
  }
  if (sizes.tables > kMaxTableBytes || sizes.all + std::max(sizes.all, work) > memory_bytes) {
    return std::numeric_limits<double>::infinity();
  }
  constexpr double kPenalty = 1000;  // Any plan within the limit is better than one beyond it.
  const double unlike = cost_of_proof(plan, census, Likeness::unlike_baseline);
  return (1 - kUnlike) * cost_of_proof(plan, census) + kUnlike * unlike +
         kPenalty * std::max(0.0, unlike - max_unlike_cost) +
         kRareByte * double(sizes.rare_tables) +
         kMultiplication * double(multiplications_of(plan, census)) / kProofs;
}

// A table of rarely used points has two windows in each row. It is half as large, and only a little
// slower when all of it is used. One table for all points is larger, but needs only one MSM.
std::vector<Tables> choices_of_tables(const PointCounts& points) {
  std::vector<Tables> choices(1);
  if (points.always + points.often != 0) {
    choices.push_back({.usual = math::fastest_row_bits(long_scalars_of(points))});
  }
  if (points.rarely != 0) {
    choices.push_back({choices.back().usual, math::fastest_row_bits(points.rarely, 2)});
    for (const std::size_t rare : {std::size_t{0}, points.rarely}) {
      const std::size_t row_bits = math::fastest_row_bits(long_scalars_of(points) + rare);
      choices.push_back({row_bits, row_bits});
    }
  }
  return choices;
}

// Returns a plan without tables for each way to compute the quotient.
std::vector<Plan> choices_of_quotient(const Census& census) {
  std::vector<Plan> choices(1);
  if (census.has_references) {
    choices.push_back(
        {.quotient = Quotient::domain, .rows = BaselineRows::both, .falls_back_to_coset = true});
  }
  for (const Quotient quotient : {Quotient::domain, Quotient::folded}) {
    if (quotient == Quotient::folded && !census.c) continue;
    choices.push_back({quotient});
    if (census.is_uniform) continue;
    choices.push_back({quotient, BaselineRows::both});
    if (census.has_references) continue;  // A row is 0 only if both of its factors are.
    choices.insert(choices.end(), {{quotient, BaselineRows::a}, {quotient, BaselineRows::b}});
  }
  return choices;
}

// Returns the number of long products from which the fallback is faster than the plan's points.
std::uint64_t max_long_products_of(const Plan& plan, const Census& census) {
  const PointCounts& products = census.rows_with(plan.rows).v;
  const double like = cost_of_c(plan, census, Likeness::like_baseline);
  const double unlike = cost_of_c(plan, census, Likeness::unlike_baseline);
  const double of_product = std::max(kLongProduct, (unlike - like) / double(products.rarely + 1));
  const double gain = std::max(0.0, cost_of_fallback(plan, census) - like);
  return products.always + std::uint64_t(gain / of_product);
}

}  // namespace

Plan choose_plan(const Census& census, std::uint64_t memory_bytes,
                 std::optional<double> cost_without_references) {
  Plan best;
  // Columns refer to their scalars by 32-bit indices.
  if (census.wire_count + 2 * census.domain_size > std::numeric_limits<std::int32_t>::max()) {
    return best;
  }
  const double max_unlike_cost =
      kMaxUnlikeCost * cost_without_references.value_or(std::numeric_limits<double>::infinity());
  double best_cost = cost_of(best, census, memory_bytes, max_unlike_cost);
  for (Plan plan : choices_of_quotient(census)) {
    for (const Tables& a : choices_of_tables(census.a)) {
      for (const Tables& b : choices_of_tables(census.b)) {
        for (const Tables& c : choices_of_tables(points_of_c(plan, census))) {
          std::tie(plan.a, plan.b, plan.c) = std::tie(a, b, c);
          const double cost = cost_of(plan, census, memory_bytes, max_unlike_cost);
          if (cost >= best_cost) continue;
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

// The table is of the same kind as that of the rarely used points of C.
Tables tables_without_baseline(const Plan& plan, const Census& census) {
  const std::size_t count = points_without_baseline(plan, census).rarely;
  if (count == 0 || !plan.c.any() || (plan.c.rare == 0 && !plan.falls_back_to_coset)) return {};
  return {.rare = math::fastest_row_bits(count, plan.c.rare == plan.c.usual ? 1 : 2)};
}

double cost_of_proof(const Plan& plan, const Census& census, Likeness witness) {
  double of_c = cost_of_c(plan, census, witness);
  if (plan.quotient == Quotient::domain && witness == Likeness::unlike_baseline) {
    of_c = std::min(of_c, cost_of_fallback(plan, census));
  }
  return cost_of_sum(census.a, plan.a, witness) +
         kG2Addition * cost_of_sum(census.b, plan.b, witness) + of_c +
         kTerm * double(census.terms_of_a + census.terms_of_b);
}

std::size_t multiplications_of(const Plan& plan, const Census& census) {
  const auto columns_of = [](const PointCounts& points, const Tables& tables) {
    return (tables.usual != 0 ? points.usual() : 0) + (tables.rare != 0 ? points.rarely : 0);
  };
  std::size_t count =
      columns_of(census.a, plan.a) + columns_of(census.b, plan.b) +
      columns_of(points_of_c(plan, census), plan.c) +
      columns_of(points_without_baseline(plan, census), tables_without_baseline(plan, census));
  const std::size_t rows = census.domain_size, transform = rows / 2 * layers_of(census);
  if (plan.quotient != Quotient::coset) count += 3 * transform + 2 * rows;
  if (plan.quotient == Quotient::folded) count += census.c->term_count;
  const std::size_t linear_part =
      2 * transform + (plan.quotient == Quotient::domain ? 4 : 3) * rows;
  if (includes_a(plan.rows)) count += linear_part + census.terms_of_b;
  if (includes_b(plan.rows)) count += linear_part + census.terms_of_a;
  return count;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
