#include "prover/tools/check/analysis/divisors.h"

#include <map>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

// A monomial has four bits for the exponent of each variable, so a product is a sum, and the order of
// the integers is the lexicographic order. The highest of the four bits shows an overflow.
using Monomial = math::Wide;
constexpr std::size_t kMaxVariables = 32, kMaxRows = 14, kMaxWiresOfRow = 8, kMaxMonomials = 48;
constexpr Monomial kLowBits = ~Monomial{0} / 15, kHighBits = kLowBits * 8;

using Polynomial = std::map<Monomial, Fr, std::greater<>>;

bool divides(Monomial divisor, Monomial multiple) {
  return (((multiple | kHighBits) - divisor) & kHighBits) == kHighBits;
}

// Adds factor * monomial * terms. Returns false if the sum is too large, which spoils it.
bool add_multiple(Polynomial& sum, const Fr& factor, Monomial monomial, const Polynomial& terms) {
  for (const auto& [other, coefficient] : terms) {
    if (((monomial + other) & kHighBits) != 0) return false;
    Fr& total = sum[monomial + other];
    total += factor * coefficient;
    if (total.is_zero()) sum.erase(monomial + other);
  }
  return sum.size() <= kMaxMonomials;
}

// Recognizes a nonzero constant, and a quadratic in one monomial that has no root.
bool has_no_root(const Polynomial& polynomial) {
  const auto& [square, a] = *polynomial.begin();
  if (square == 0) return true;
  if ((square & kLowBits) != 0) return false;
  Fr b, c;
  for (const auto& [monomial, coefficient] : polynomial) {
    if (monomial != square && monomial != square / 2 && monomial != 0) return false;
    if (monomial != square) (monomial == 0 ? c : b) = coefficient;
  }
  return roots_of(a, b, c).empty();
}

// Polynomials that are 0 in each witness in question. Each has the leading coefficient 1.
class PolynomialBasis {
 public:
  explicit PolynomialBasis(WorkMeter& effort) : effort_(effort) {}

  // Returns whether the polynomials now contradict each other.
  bool add(Polynomial first) {
    constexpr int kMaxInsertions = 24;
    std::vector<Polynomial> waiting;
    waiting.push_back(std::move(first));
    for (int count = 0; !waiting.empty() && count < kMaxInsertions; ++count) {
      Polynomial next = std::move(waiting.back());
      waiting.pop_back();
      if (!reduce(next) || next.empty()) continue;
      if (has_no_root(next)) return true;
      const Fr scale = inverse_of(next.begin()->second);
      for (auto& [monomial, coefficient] : next) coefficient *= scale;
      std::erase_if(polynomials_, [&](const Polynomial& old) {
        const bool changes = std::ranges::any_of(
            old, [&](const auto& term) { return divides(next.begin()->first, term.first); });
        if (changes) waiting.push_back(old);
        return changes;
      });
      polynomials_.push_back(std::move(next));
    }
    return false;
  }

 private:
  bool reduce(Polynomial& polynomial) {
    constexpr int kMaxSteps = 64;
    int steps = 0;
    for (auto term = polynomial.begin(); term != polynomial.end();) {
      const auto [monomial, coefficient] = *term;
      const auto found = std::ranges::find_if(polynomials_, [&](const Polynomial& old) {
        return divides(old.begin()->first, monomial);
      });
      if (found != polynomials_.end()) {
        effort_.spend(4 * found->size());
        const Monomial quotient = monomial - found->begin()->first;
        if (++steps > kMaxSteps || !add_multiple(polynomial, -coefficient, quotient, *found))
          return false;
      }
      term = polynomial.upper_bound(monomial);
    }
    return true;
  }

  WorkMeter& effort_;
  std::vector<Polynomial> polynomials_;
};

// Some rows and their wires. A wire that was settled later is a larger variable, so that a reduction
// replaces a result by the operands from which it was computed.
class Neighbourhood {
 public:
  Neighbourhood(const NormalCircuit& circuit, const Agenda& agenda)
      : circuit_(circuit), agenda_(agenda) {}

  void add(Row row) {
    if (row == kNone || rows_.size() == kMaxRows || std::ranges::count(rows_, row) > 0) return;
    const auto wires = circuit_.wires_of(row);
    if (wires.size() > kMaxWiresOfRow || wires_.size() + wires.size() > kMaxVariables) return;
    rows_.push_back(row);
    for (const Wire wire : wires) {
      if (std::ranges::count(wires_, wire) == 0) wires_.push_back(wire);
    }
  }
  [[nodiscard]] std::vector<Wire> wires() const { return wires_; }

  // REQUIRES: the rows have all wires of `zero`.
  bool contradicts(Terms zero, WorkMeter& effort) {
    std::ranges::sort(wires_, {},
                      [&](Wire wire) { return std::pair(agenda_.place_of(wire), wire); });
    PolynomialBasis basis(effort);
    return basis.add(polynomial_of(zero)) || std::ranges::any_of(rows_, [&](Row index) {
             const RowTerms row = circuit_.row(index);
             const Polynomial b = polynomial_of(row.b);
             Polynomial excess = polynomial_of(row.c);
             for (const auto& [monomial, coefficient] : polynomial_of(row.a)) {
               if (!add_multiple(excess, -coefficient, monomial, b)) return false;
             }
             return basis.add(std::move(excess));
           });
  }

 private:
  [[nodiscard]] Polynomial polynomial_of(Terms terms) const {
    Polynomial sum;
    for (const auto& [wire, coefficient] : terms) {
      const FieldInterval& range = circuit_.range(wire);
      const auto variable = std::ranges::find(wires_, wire) - wires_.begin();
      if (range.is_point()) sum[0] += coefficient * range.low;
      if (!range.is_point()) sum[Monomial{1} << (4 * variable)] = coefficient;
    }
    std::erase_if(sum, [](const auto& term) { return term.second.is_zero(); });
    return sum;
  }

  const NormalCircuit& circuit_;
  const Agenda& agenda_;
  std::vector<Row> rows_;
  std::vector<Wire> wires_;
};

}  // namespace

std::optional<Combination> divisor_of(const RowTerms& row, Wire wire) {
  const Fr in_a = coefficient_of(wire, row.a), in_b = coefficient_of(wire, row.b);
  if (!in_a.is_zero() && !in_b.is_zero()) return std::nullopt;
  const Term in_c{0, coefficient_of(wire, row.c)};
  const Terms other = in_a.is_zero() ? (in_b.is_zero() ? Terms() : row.a) : row.b;
  return plus(plus({}, in_a + in_b, other), -Fr::one(), {&in_c, 1});
}

bool is_never_zero(const NormalCircuit& circuit, const Agenda& agenda, std::span<const Row> reasons,
                   Row row, Terms divisor, WorkMeter& effort) {
  Neighbourhood near(circuit, agenda);
  near.add(row);
  if (near.wires().empty()) return false;  // The row is too long.
  for (const Wire wire : near.wires()) near.add(reasons[wire]);
  // Another row may have the divisor, or a sum that is equal to it, as a factor of a nonzero product.
  for (const Term& term : without_constant(divisor)) {
    for (const Row other : circuit.some_rows_of(term.wire)) {
      const RowTerms terms = circuit.row(other);
      if (are_proportional(terms.a, divisor) || are_proportional(terms.b, divisor)) near.add(other);
      if (!terms.is_linear() || terms.c.size() > divisor.size() + 2) continue;
      near.add(other);
      for (const Wire wire : circuit.wires_of(other)) {
        for (const Row product : circuit.some_rows_of(wire)) {
          const Terms c = circuit.row(product).c;
          if (!c.empty() && !circuit.range_of(c).contains({})) near.add(product);
        }
      }
    }
  }
  return near.contradicts(divisor, effort);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
