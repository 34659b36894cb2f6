#include "prover/systems/groth16/preparation/plan.h"

#include <bit>
#include <limits>

namespace zkp::prover::groth16::inline ZKP_CURVE {
namespace {

// These costs were measured, in units of one addition in G1.
constexpr double kG2Addition = 2.3;
constexpr double kShortValue = 0.6;      // The cost of an MSM term with a short scalar.
constexpr double kNttValue = 0.055;      // The cost of one value in one layer of an NTT.
constexpr double kMultiplication = 200;  // The cost of multiplying a point by a scalar.
// The extra cost of a row whose product (A w) (B w) was expected to be short, but is long.
constexpr double kLongProduct = 20;

// A preparation must pay for itself within this many proofs.
constexpr double kProofs = 2000;

PointCounts operator+(const PointCounts& a, const PointCounts& b) {
  return {a.long_count + b.long_count, a.short_count + b.short_count};
}

PointCounts points_of_c(Quotient quotient, const Census& census) {
  PointCounts wires = census.wires_of_c;
  if (quotient == Quotient::coset) return wires + PointCounts{census.domain_size, 0};
  if (quotient == Quotient::domain)
    return wires + PointCounts{census.used_rows, 0} + census.products;
  wires.long_count -= std::min(wires.long_count, census.c->removed_wires);
  return wires + PointCounts{census.used_rows, 0};
}

std::size_t layers_of(const Census& census) {
  return static_cast<std::size_t>(std::countr_zero(census.domain_size));
}

double sum_cost(const PointCounts& points, std::size_t bits) {
  return kShortValue * double(points.short_count) +
         (bits == 0 ? curve::msm_cost(points.long_count)
                    : curve::plan_table(points.long_count).cost);
}

double cost_of_c(const Plan& plan, const Census& census) {
  const double ntt = kNttValue * double(census.domain_size * layers_of(census));
  const double ntt_count = plan.quotient == Quotient::coset ? 6 : 4;
  return ntt_count * ntt + sum_cost(points_of_c(plan.quotient, census), plan.c_bits);
}

// Returns the cost of one proof, including its fraction of the cost of the preparation.
double cost_of(const Plan& plan, const Census& census) {
  return sum_cost(census.a, plan.a_bits) + kG2Addition * sum_cost(census.b, plan.b_bits) +
         cost_of_c(plan, census) +
         kMultiplication * double(multiplications_of(plan, census)) / kProofs;
}

struct Sizes {
  std::uint64_t tables = 0, all = 0;

  void add(const PointCounts& points, std::size_t bits, std::size_t point_bytes) {
    const std::uint64_t count = points.long_count + points.short_count;
    const std::uint64_t further_rows = bits == 0 ? 0 : curve::table_rows(bits) - 1;
    const std::uint64_t table_bytes = further_rows * points.table_count() * point_bytes;
    tables += table_bytes;
    all += table_bytes + count * (point_bytes + sizeof(std::uint32_t));
  }
};

bool fits(const Plan& plan, const Census& census, std::uint64_t memory_bytes) {
  Sizes sizes;
  if (plan.a_bits != 0) sizes.add(census.a, plan.a_bits, sizeof(G1Affine));
  if (plan.b_bits != 0) sizes.add(census.b, plan.b_bits, sizeof(G2Affine));
  std::uint64_t work = 0;
  if (plan.c_bits != 0 || plan.quotient != Quotient::coset) {
    sizes.add(points_of_c(plan.quotient, census), plan.c_bits, sizeof(G1Affine));
    work += (census.wire_count + 2 * census.domain_size) * sizeof(G1Affine);
  }
  if (plan.quotient == Quotient::folded) {
    sizes.all += census.wire_count * sizeof(Fr);
    work += census.c->term_count * sizeof(curve::Multiple);
  }
  return sizes.tables <= kMaxTableBytes && sizes.all + std::max(sizes.all, work) <= memory_bytes;
}

std::array<std::size_t, 2> choices_of_bits(const PointCounts& points) {
  return {0, points.long_count == 0 ? 0 : curve::plan_table(points.long_count).window_bits};
}

}  // namespace

Plan choose_plan(const Census& census, std::uint64_t memory_bytes) {
  const Plan none;
  Plan best;
  // PreparedSum refers to its scalars by 32-bit indices.
  if (census.wire_count + 2 * census.domain_size > std::numeric_limits<std::int32_t>::max()) {
    return none;
  }
  for (const Quotient quotient : {Quotient::coset, Quotient::domain, Quotient::folded}) {
    if (quotient == Quotient::folded && !census.c) continue;
    for (const std::size_t a_bits : choices_of_bits(census.a)) {
      for (const std::size_t b_bits : choices_of_bits(census.b)) {
        for (const std::size_t c_bits : choices_of_bits(points_of_c(quotient, census))) {
          const Plan plan{quotient, a_bits, b_bits, c_bits};
          if (cost_of(plan, census) < cost_of(best, census) && fits(plan, census, memory_bytes)) {
            best = plan;
          }
        }
      }
    }
  }
  // Finds the number of long products at which the plan stops being faster than the plain key.
  if (best.quotient == Quotient::domain) {
    const double gain = std::max(0.0, cost_of_c(none, census) - cost_of_c(best, census));
    best.max_long_products = census.products.long_count + std::uint64_t(gain / kLongProduct);
  }
  return best;
}

std::size_t multiplications_of(const Plan& plan, const Census& census) {
  std::size_t count = 0;
  if (plan.a_bits != 0) count += census.a.table_count();
  if (plan.b_bits != 0) count += census.b.table_count();
  if (plan.c_bits != 0) count += points_of_c(plan.quotient, census).table_count();
  if (plan.quotient != Quotient::coset) {
    count += 3 * census.domain_size / 2 * layers_of(census) + 2 * census.domain_size;
  }
  if (plan.quotient == Quotient::folded) count += census.c->term_count;
  return count;
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
