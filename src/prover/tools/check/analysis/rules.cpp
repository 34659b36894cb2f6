#include "prover/tools/check/analysis/rules.h"

#include <set>

#include "prover/tools/check/analysis/comparison.h"
#include "prover/tools/check/analysis/divisors.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

Rules::Rules(const NormalCircuit& circuit, Agenda& agenda, WorkMeter& effort)
    : circuit_(circuit),
      agenda_(agenda),
      effort_(effort),
      elimination_(circuit, agenda, effort),
      reasons_(circuit.wire_count(), kNone) {}

void Rules::propagate() {
  while (!effort_.is_over()) {
    const auto entry = agenda_.next();
    if (!entry) return;
    const auto [row, tier] = *entry;
    if (agenda_.open_count(row) == 0) continue;
    effort_.spend(circuit_.wires_of(row).size());
    if (tier == Agenda::kWithNeighbours) {
      look_around(row);
    } else if (agenda_.open_count(row) > 1) {
      look_at_several(row);
    } else if (const Wire wire = agenda_.open_wire(row); determines_only_open_wire(row, wire)) {
      settle(wire, row);
    } else if (!circuit_.makes_bit(row)) {
      agenda_.add(row, Agenda::kWithNeighbours);
      // A sum with this wire may be one of which a single term is selected.
      for (const Row other : circuit_.some_rows_of(wire)) {
        if (agenda_.open_count(other) > 1) agenda_.add(other, Agenda::kSeveralOpenWires);
      }
    }
  }
}

void Rules::settle(Wire wire, Row reason) {
  if (agenda_.is_settled(wire)) return;
  reasons_[wire] = reason;
  agenda_.settle(wire, reason);
}

// Returns the open terms of a row, if the two witnesses give the same sum for them.
Combination Rules::linear_part(Row index) const {
  const auto [a, b, c] = circuit_.row(index);
  return agenda_.is_settled(a) && agenda_.is_settled(b) ? agenda_.open_part(c) : Combination();
}

std::optional<Combination> Rules::divisor_with_settled_rest(Row row, Wire wire) const {
  return agenda_.open_count(row) == 1 ? divisor_of(circuit_.row(row), wire) : std::nullopt;
}

bool Rules::determines_only_open_wire(Row index, Wire wire) const {
  const RowTerms row = circuit_.row(index);
  if (!has_wire(row.a, wire) && !has_wire(row.b, wire)) return true;
  const auto divisor = divisor_of(row, wire);
  if (!divisor) return has_one_root(row, wire);
  if (!circuit_.range_of(*divisor).contains({})) return true;
  if (!has_wire(row.c, wire) && !circuit_.range_of(row.c).contains({})) return true;
  // If the divisor is 0, another row may take over, as in circomlib's IsZero.
  return std::ranges::any_of(circuit_.rows_near(wire, index), [&](Row other_index) {
    const auto other_divisor = divisor_with_settled_rest(other_index, wire);
    if (other_divisor && exclude_each_other(*divisor, *other_divisor)) return true;
    const auto [a, b, c] = circuit_.row(other_index);
    return (are_proportional(a, *divisor) || are_proportional(b, *divisor)) && has_wire(c, wire) &&
           agenda_.open_part(c).size() == 1;
  });
}

// The roots of a square are x and -x, and the range of x may exclude one of them.
bool Rules::has_one_root(const RowTerms& row, Wire wire) const {
  if (has_wire(row.c, wire) || !are_proportional(row.a, row.b)) return false;
  const Fr scale = inverse_of(coefficient_of(wire, row.a));
  return row.c.empty() || circuit_.range_of(plus({}, scale, row.a)).is_natural();
}

// Each wire is the quotient in a row of its own, and at most one of the divisors is 0. Then the sum
// determines the one wire that its row leaves open. This is a multiplexer with a selector for each index.
bool Rules::has_one_selected(Terms open) const {
  Combination first;
  std::set<math::Uint256> roots;
  return std::ranges::all_of(open, [&](const Term& term) {
    return std::ranges::any_of(circuit_.some_rows_of(term.wire), [&](Row row) {
      const auto divisor = divisor_with_settled_rest(row, term.wire);
      if (!divisor || without_constant(*divisor).empty()) return false;
      if (first.empty()) first = *divisor;
      const Fr root = coefficient_of(0, *divisor) * inverse_of(divisor->back().coefficient);
      return are_proportional(without_constant(first), without_constant(*divisor)) &&
             roots.insert(root.to_standard()).second;
    });
  });
}

// Tries to prove that a difference is a positive number, through a linear row that has `wire`.
bool Rules::is_positive(Terms difference, Wire wire) const {
  const auto is_so = [&](Terms terms) {
    const FieldInterval range = circuit_.range_of(terms);
    return range.is_natural() && !range.low.is_zero();
  };
  return is_so(difference) || std::ranges::any_of(circuit_.some_rows_of(wire), [&](Row index) {
           const RowTerms row = circuit_.row(index);
           const Fr factor =
               -coefficient_of(wire, difference) * inverse_of(coefficient_of(wire, row.c));
           return row.is_linear() && is_so(plus(difference, factor, row.c));
         });
}

// Recognizes quotient * divisor + remainder = dividend, with 0 <= remainder < divisor and no overflow.
bool Rules::is_division(const RowTerms& row) const {
  const bool is_in_a = !agenda_.is_settled(row.a);
  const Terms factor = is_in_a ? row.a : row.b, other = is_in_a ? row.b : row.a;
  const Combination quotients = agenda_.open_part(factor), remainders = agenda_.open_part(row.c);
  if (!agenda_.is_settled(other) || quotients.size() != 1 || remainders.size() != 1) return false;
  const Term remainder{remainders[0].wire, Fr::one()};
  const FieldInterval &q = circuit_.range(quotients[0].wire),
                      &rest = circuit_.range(remainder.wire);
  const Combination divisor =
      plus({}, -quotients[0].coefficient * inverse_of(remainders[0].coefficient), other);
  const FieldInterval d = circuit_.range_of(divisor);
  return quotients[0].wire != remainder.wire && d.is_natural() && rest.is_natural() &&
         q.spread * Capped::of(d.high()) + rest.spread < Capped::cap() &&
         is_positive(plus(divisor, -Fr::one(), {&remainder, 1}), remainder.wire);
}

void Rules::read_digits(Row row, Terms open) {
  const auto radix = Radix::of(circuit_, open);
  if (!radix) return;
  effort_.spend(4 * open.size());
  if (open.size() == Capped::cap().bit_count() && radix->leading_count() == 0) {
    const std::vector<Wire> bits = as_binary_number(circuit_, open);
    if (!is_less_than_modulus(circuit_, bits)) return;
    for (const Wire bit : bits) settle(bit, row);
    return;
  }
  for (const Radix::Digit& digit : radix->digits().first(radix->leading_count()))
    settle(digit.wire, row);
  if (radix->determines_last()) settle(radix->digits().back().wire, row);
}

void Rules::look_at_several(Row row) {
  const Combination open = linear_part(row);
  const std::uint32_t before = agenda_.open_count(row);
  if (open.empty() ? before == 2 && is_division(circuit_.row(row)) : has_one_selected(open)) {
    for (const Wire wire : circuit_.wires_of(row)) settle(wire, row);
  } else if (!open.empty()) {
    read_digits(row, open);
  }
  const bool is_at_front = before < circuit_.wires_of(row).size();
  if (!open.empty() && is_at_front) agenda_.add(row, Agenda::kWithNeighbours);
}

void Rules::look_around(Row row) {
  if (agenda_.open_count(row) == 1) {
    const Wire wire = agenda_.open_wire(row);
    if (circuit_.rows_of(wire).size() == 1 && !circuit_.is_output(wire))
      return;  // Nothing needs it.
    const auto divisor = divisor_of(circuit_.row(row), wire);
    if (divisor && is_never_zero(circuit_, agenda_, reasons_, row, *divisor, effort_))
      settle(wire, row);
  } else if (eliminates_) {
    const auto linearize = [&](Row other) { return linear_part(other); };
    for (const Term& solved : elimination_.solve_around(row, linearize)) {
      settle(solved.wire, row);
      eliminated_.push_back(solved.wire);
    }
    const std::uint32_t before = agenda_.version();
    if (const Combination sum = elimination_.without_partial_sums(row, linearize); !sum.empty())
      read_digits(row, sum);
    if (agenda_.version() != before && agenda_.open_count(row) > 0) {
      eliminated_.push_back(agenda_.open_wire(row));
      return;
    }
  }
  if (agenda_.open_count(row) > 0) stuck_rows_.push_back(row);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
