#include "prover/tools/check/analysis/linear.h"

#include <map>
#include <set>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

std::size_t trailing_zeros(const Capped& number) {
  std::size_t count = 0;
  while (count < 256 && !math::bit_of(number.limbs, count)) ++count;
  return count;
}

// Divides by shifting and subtracting, and leaves the remainder in `number`.
Capped take_multiples(Capped& number, const Capped& weight) {
  if (number < weight) return {};
  Capped quotient = take_multiples(number, weight + weight);
  quotient = quotient + quotient;
  if (number < weight) return quotient;
  number = number - weight;
  return quotient + Capped{{1}};
}

// An equation with a wire that no other one has says nothing about the other wires.
void drop_useless(std::vector<Combination>& equations) {
  std::map<Wire, std::vector<std::size_t>> users;
  for (std::size_t i = 0; i < equations.size(); ++i) {
    for (const Term& term : without_constant(equations[i])) users[term.wire].push_back(i);
  }
  std::vector<Wire> lonely;
  for (const auto& [wire, list] : users) lonely.push_back(wire);
  while (!lonely.empty()) {
    const std::vector<std::size_t> list = users[lonely.back()];
    lonely.pop_back();
    if (list.size() != 1) continue;
    for (const Term& term : without_constant(equations[list[0]])) {
      std::erase(users[term.wire], list[0]);
      if (users[term.wire].size() == 1) lonely.push_back(term.wire);
    }
    equations[list[0]].clear();
  }
  std::erase_if(equations, [](const Combination& equation) { return equation.empty(); });
}

}  // namespace

Radix::Radix(const NormalCircuit& circuit, Terms terms, const Fr& scale) : scale_(scale) {
  for (const Term& term : terms) {
    const Fr coefficient = scale * term.coefficient;
    const FieldInterval& range = circuit.range(term.wire);
    const Digit digit{term.wire, Capped::magnitude_of(coefficient), range.spread,
                      circom::is_negative(coefficient)};
    offset_ += coefficient * (digit.is_mirrored ? range.high() : range.low);
    total_ = total_ + digit.weight * digit.spread;
    digits_.push_back(digit);
  }
  std::ranges::sort(digits_, [](const Digit& x, const Digit& y) {
    return x.weight == y.weight ? y.wire < x.wire : y.weight < x.weight;
  });
}

// An optimiser may have divided the equation by one of its coefficients. Wires are numbered in the
// order of their weights, so the lightest digit is the first or the last term.
std::optional<Radix> Radix::of(const NormalCircuit& circuit, Terms terms) {
  const auto is_bounded = [&](const Term& term) { return circuit.range(term.wire).is_known(); };
  if (!std::ranges::all_of(terms, is_bounded)) return std::nullopt;
  Radix plain(circuit, terms, Fr::one());
  for (const Term& unit : {terms.front(), terms.back()}) {
    if (!plain.wraps()) break;
    Radix scaled(circuit, terms, inverse_of(unit.coefficient));
    if (!scaled.wraps()) return scaled;
  }
  return plain;
}

std::size_t Radix::leading_count() const {
  if (wraps()) return 0;
  Capped rest = total_;
  for (std::size_t i = 0; i < digits_.size(); ++i) {
    rest = rest - digits_[i].weight * digits_[i].spread;
    if (!(rest < digits_[i].weight)) return i;
  }
  return digits_.size();
}

bool Radix::determines_last() const {
  if (wraps()) return false;
  const std::size_t bits =
      trailing_zeros(digits_.back().weight) + digits_.back().spread.bit_count();
  return std::ranges::all_of(digits().first(digits_.size() - 1), [&](const Digit& digit) {
    return trailing_zeros(digit.weight) >= bits;
  });
}

std::optional<Combination> Radix::decode(const NormalCircuit& circuit, const Fr& sum) const {
  Capped rest = Capped::of(scale_ * sum - offset_);
  if (total_ < rest) return std::nullopt;
  Combination values;
  for (const Digit& digit : digits().first(leading_count())) {
    const Capped count = take_multiples(rest, digit.weight);
    if (digit.spread < count) return std::nullopt;
    const FieldInterval& range = circuit.range(digit.wire);
    const Fr steps = count == Capped{} ? Fr() : count.element();
    values.push_back({digit.wire, digit.is_mirrored ? range.high() - steps : range.low + steps});
  }
  return values;
}

std::vector<Combination> LocalElimination::gather(Row first, const Linearize& linearize) {
  constexpr std::size_t kMaxEquations = 256, kMaxOpenWires = 130;
  const std::uint32_t now = agenda_.version();
  std::vector<Combination> equations;
  std::set<Wire> seen;
  const auto take = [&](Row row) {
    if (std::exchange(tried_at_[row], now) == now || agenda_.open_count(row) > kMaxOpenWires)
      return;
    effort_.spend(circuit_.wires_of(row).size());
    Combination equation = linearize(row);
    if (!without_constant(equation).empty()) equations.push_back(std::move(equation));
  };
  take(first);
  for (std::size_t next = 0; next < equations.size() && equations.size() < kMaxEquations; ++next) {
    for (const Term& term : Combination(equations[next])) {
      if (term.wire == 0 || !seen.insert(term.wire).second) continue;
      for (const Row row : circuit_.rows_of(term.wire)) {
        if (equations.size() == kMaxEquations) break;
        take(row);
      }
    }
  }
  return equations;
}

Combination LocalElimination::solve_around(Row first, const Linearize& linearize) {
  std::vector<Combination> equations = gather(first, linearize);
  if (equations.size() < 2) return {};
  drop_useless(equations);
  return solve_together(std::move(equations), effort_);
}

Combination LocalElimination::without_partial_sums(Row first, const Linearize& linearize) {
  constexpr std::size_t kMaxLength = 600;
  Combination sum = linearize(first);
  std::set<Row> used{first};
  std::vector<Wire> waiting;
  for (const Term& term : without_constant(sum)) waiting.push_back(term.wire);
  while (!waiting.empty() && used.size() < kMaxLength && sum.size() < kMaxLength) {
    const Wire wire = waiting.back();
    waiting.pop_back();
    const auto rows = circuit_.rows_of(wire);
    if (rows.size() != 2) continue;
    const Row row = rows[used.contains(rows[0]) ? 1 : 0];
    const Combination other = used.contains(row) ? Combination() : linearize(row);
    if (!has_wire(other, wire)) continue;
    used.insert(row);
    effort_.spend(sum.size() + other.size());
    sum = plus(sum, -coefficient_of(wire, sum) * inverse_of(coefficient_of(wire, other)), other);
    for (const Term& term : without_constant(other)) waiting.push_back(term.wire);
  }
  return used.size() > 1 ? sum : Combination();
}

Combination solve_together(std::vector<Combination> equations, WorkMeter& effort) {
  // Each equation of `reduced` ends with a wire that has the coefficient 1, and is in no other.
  std::vector<Combination> reduced;
  for (Combination& equation : equations) {
    const auto eliminate = [&](Combination& from, const Combination& pivot) {
      const Fr factor = coefficient_of(pivot.back().wire, from);
      if (factor.is_zero()) return;
      effort.spend(pivot.size());
      from = plus(from, -factor, pivot);
    };
    for (const Combination& pivot : reduced) eliminate(equation, pivot);
    if (without_constant(equation).empty() || effort.is_over()) continue;
    equation = plus({}, inverse_of(equation.back().coefficient), equation);
    for (Combination& other : reduced) eliminate(other, equation);
    reduced.push_back(std::move(equation));
  }
  Combination values;
  for (const Combination& equation : reduced) {
    if (without_constant(equation).size() == 1)
      values.push_back({equation.back().wire, -coefficient_of(0, equation)});
  }
  return values;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
