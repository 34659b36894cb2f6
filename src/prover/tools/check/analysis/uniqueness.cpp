// The rules alone prove wires unique. This file chooses the doubts after that, which decides where
// a fault is reported and searched for, but never whether something counts as proved.
#include "prover/tools/check/analysis/uniqueness.h"

#include <climits>
#include <ranges>

#include "prover/tools/check/analysis/assignments.h"
#include "prover/tools/check/analysis/comparison.h"
#include "prover/tools/check/analysis/divisors.h"
#include "prover/tools/check/analysis/rules.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

class Doubter {
 public:
  Doubter(const NormalCircuit& circuit, const Agenda& agenda, const Rules& rules,
          std::span<const Wire> stand_ins, std::span<const Formula> formulas)
      : circuit_(circuit),
        agenda_(agenda),
        rules_(rules),
        assignments_(circuit),
        stand_ins_(stand_ins),
        formulas_(formulas) {
    for (Wire wire = 0; wire < circuit.wire_count(); ++wire) {
      if (!agenda.is_settled(wire) && !is_needless(wire))
        suspects_.emplace_back(rank_of(wire), wire);
    }
    std::ranges::sort(suspects_, std::greater());
  }

  // A formula or a row at the front of the proof comes first, because all that it needs has been settled.
  std::optional<Doubt> next(WorkMeter& effort) {
    const auto is_settled = [&](Wire wire) { return agenda_.is_settled(wire); };
    while (!formulas_.empty() && (is_settled(formulas_[0].wire) || is_needless(formulas_[0].wire)))
      formulas_ = formulas_.subspan(1);
    if (!formulas_.empty() && std::ranges::all_of(formulas_[0].sources, is_settled))
      return Doubt{.kind = Doubt::Kind::free, .wire = formulas_[0].wire, .is_formula = true};
    for (; !stand_ins_.empty(); stand_ins_ = stand_ins_.subspan(1)) {
      if (!is_settled(stand_ins_[0]) && !is_assigned(stand_ins_[0]))
        return Doubt{Doubt::Kind::stand_in, stand_ins_[0]};
    }
    while (seen_rows_ < rules_.stuck_rows().size()) {
      if (const auto doubt = doubt_in(rules_.stuck_rows()[seen_rows_++])) return doubt;
    }
    while (!suspects_.empty() && !is_worth_a_doubt(suspects_.back().second)) suspects_.pop_back();
    if (suspects_.empty()) return std::nullopt;
    constexpr std::size_t kMaxCompared = 4096;
    std::pair best(INT_MAX, suspects_.back().second);
    for (const auto& [rank, wire] :
         suspects_ | std::views::reverse | std::views::take(kMaxCompared)) {
      if (rank > 1 || best.first == 0) break;
      effort.spend(circuit_.some_rows_of(wire).size());
      if (is_worth_a_doubt(wire)) best = std::min(best, {distance_from_front(rank, wire), wire});
    }
    return Doubt{Doubt::Kind::free, best.second};
  }

 private:
  [[nodiscard]] bool is_assigned(Wire wire) const { return assignments_.is_assigned(wire); }
  // Nothing follows from a wire whose only row has no other open wire, such as an unused quotient.
  [[nodiscard]] bool is_worth_a_doubt(Wire wire) const {
    const auto rows = circuit_.rows_of(wire);
    return !agenda_.is_settled(wire) &&
           (circuit_.is_output(wire) || rows.size() != 1 || agenda_.open_count(rows[0]) > 1);
  }
  // Guesses how far a wire is behind the settled ones. It is nearest if a row lacks only it and one
  // other. But a row can also compare or multiply the end of a long calculation with a settled wire.
  [[nodiscard]] int distance_from_front(int rank, Wire wire) const {
    const auto is_derived = [&](Wire other) {
      return agenda_.is_settled(other) && !circuit_.is_input(other);
    };
    const bool waits = waits_as_quotient(wire);
    bool leads_on = false;
    for (const Row row : circuit_.some_rows_of(wire)) {
      if (agenda_.open_count(row) != 2) continue;
      leads_on = true;
      const auto [a, b, c] = circuit_.row(row);
      const bool may_only_use = a.empty()
                                    ? waits || rank > 0
                                    : waits && (c.size() == 1 || !is_alone_in_factor(wire, row));
      if (!may_only_use && std::ranges::any_of(circuit_.wires_of(row), is_derived)) return 0;
    }
    if (circuit_.rows_of(wire).empty()) return 0;
    return 1 + 4 * rank + (waits ? 2 : 0) + (leads_on ? 0 : 1);
  }

  [[nodiscard]] bool is_alone_in_factor(Wire wire, Row index) const {
    const auto [a, b, c] = circuit_.row(index);
    return (a.size() == 1 && a[0].wire == wire) || (b.size() == 1 && b[0].wire == wire);
  }
  [[nodiscard]] bool waits_as_quotient(Wire wire) const {
    return std::ranges::any_of(circuit_.some_rows_of(wire), [&](Row row) {
      return agenda_.open_count(row) > 2 && is_alone_in_factor(wire, row);
    });
  }

  // Returns whether nothing follows from the wire, as with the inverse in a test for zero.
  [[nodiscard]] bool is_needless(Wire wire) const {
    const auto rows = circuit_.rows_of(wire);
    if (circuit_.is_output(wire) || rows.size() > 1) return false;
    return rows.empty() || circuit_.row(rows[0]).c.empty() ||
           result_of_zero_test(circuit_, rows[0]) != kNone;
  }

  // The likeliest fault is a wire without an assignment that has no row to check it. Quotients and
  // bits have such rows, and mostly just wait for a fault before them.
  [[nodiscard]] int rank_of(Wire wire) const {
    if (is_assigned(wire)) return 3;
    if (circuit_.has_bit_row(wire)) return 2;
    return std::ranges::any_of(circuit_.some_rows_of(wire),
                               [&](Row row) {
                                 return !assignments_.assigns(row) &&
                                        !has_wire(circuit_.row(row).c, wire);
                               })
               ? 1
               : 0;
  }

  [[nodiscard]] std::optional<Doubt> doubt_in(Row row) const {
    using enum Doubt::Kind;
    if (agenda_.open_count(row) == 0) return std::nullopt;
    const Combination open = agenda_.open_part(circuit_.row(row).c);
    const auto is_bit = [&](const Term& term) { return circuit_.has_bit_row(term.wire); };
    if (open.size() > 1 && std::ranges::count_if(open, is_bit) + 1 == std::ssize(open)) {
      // A wire on the side of the bits is a digit that lacks its constraint.
      const Term& other = *std::ranges::find_if_not(open, is_bit);
      const bool is_digit = circom::is_negative(other.coefficient) ==
                            circom::is_negative(std::ranges::find_if(open, is_bit)->coefficient);
      if (is_digit || !assignments_.is_surely_assigned(other.wire))
        return Doubt{free, other.wire, row};
    }
    const auto is_pending = [&](Wire wire) {
      return !agenda_.is_settled(wire) && assignments_.is_surely_assigned(wire);
    };
    if (std::ranges::any_of(circuit_.wires_of(row), is_pending)) return std::nullopt;
    if (agenda_.open_count(row) == 1) {
      const Wire wire = agenda_.open_wire(row);
      return Doubt{divisor_of(circuit_.row(row), wire) ? quotient : root, wire, row};
    }
    const auto radix = Radix::of(circuit_, open);
    if (!radix) return std::nullopt;
    const std::vector<Wire> bits = as_binary_number(circuit_, open);
    return Doubt{digits, bits.empty() ? radix->digits().front().wire : bits.back(), row};
  }

  const NormalCircuit& circuit_;
  const Agenda& agenda_;
  const Rules& rules_;
  const Assignments assignments_;
  std::span<const Wire> stand_ins_;
  std::span<const Formula> formulas_;           // These two have the wires that may still be open.
  std::vector<std::pair<int, Wire>> suspects_;  // With their ranks. The likeliest comes last.
  std::size_t seen_rows_ = 0;
};

// Gives a cause to the wires that have followed from the newest doubt. Of several causes, a wire
// takes the kind that is likeliest to be a fault, and then the last free wire or the first divisor.
void pass_on_causes(const NormalCircuit& circuit, std::span<const Wire> wires, Uniqueness& result) {
  const auto urgency = [&](std::uint32_t cause) {
    const Doubt::Kind kind = result.doubts[cause].kind;
    return std::pair(kind, kind == Doubt::Kind::free ? ~cause : cause);
  };
  for (const Wire wire : wires) {
    std::uint32_t cause = kNone;
    const Row row = result.reasons[wire];
    for (const Wire other : row == kNone ? std::span<const Wire>() : circuit.wires_of(row)) {
      const std::uint32_t its = result.causes[other];
      if (its >= Uniqueness::kProved) continue;
      if (cause == kNone || urgency(its) < urgency(cause)) cause = its;
    }
    if (cause == kNone) cause = static_cast<std::uint32_t>(result.doubts.size() - 1);
    result.causes[wire] = cause;
  }
}

}  // namespace

Wire result_of_zero_test(const NormalCircuit& circuit, Row index) {
  const RowTerms row = circuit.row(index);
  if (row.is_linear() || row.c.size() != 2 || row.c[0].wire != 0) return kNone;
  const Wire result = row.c[1].wire;
  const bool has_partner = std::ranges::any_of(circuit.rows_near(result, index), [&](Row other) {
    const auto divisor = divisor_of(circuit.row(other), result);
    return circuit.row(other).c.empty() && divisor &&
           (are_proportional(*divisor, row.a) || are_proportional(*divisor, row.b));
  });
  return has_partner ? result : kNone;
}

Uniqueness prove_unique(const NormalCircuit& circuit, std::span<const Wire> stand_ins,
                        WorkMeter& effort, std::span<const Formula> formulas) {
  Agenda agenda(circuit);
  Rules rules(circuit, agenda, effort);
  for (Wire wire = 1; wire < circuit.wire_count(); ++wire) {
    if (circuit.is_input(wire) || circuit.range(wire).is_point()) agenda.settle(wire);
  }
  Uniqueness result{.reasons = std::vector(circuit.wire_count(), kNone),
                    .causes = std::vector(circuit.wire_count(), kNone)};
  const auto propagate = [&] {
    rules.propagate();
    const auto added = agenda.order().subspan(result.order.size());
    for (const Wire wire : added) result.reasons[wire] = rules.reason_of(wire);
    result.order.insert(result.order.end(), added.begin(), added.end());
    return added;
  };
  for (const Wire wire : propagate()) result.causes[wire] = Uniqueness::kProved;

  Doubter doubter(circuit, agenda, rules, stand_ins, formulas);
  // One fault in a much used template gives thousands of doubts, and each can cause futile eliminations.
  constexpr std::uint64_t kWorkPerRow = 256, kRowsOfSmallCircuit = 16'000;
  const std::uint64_t limit =
      effort.spent() + kWorkPerRow * (circuit.row_count() + kRowsOfSmallCircuit);
  while (!effort.is_over()) {
    if (effort.spent() > limit) rules.stop_eliminating();
    const auto doubt = doubter.next(effort);
    if (!doubt) break;
    result.doubts.push_back(*doubt);
    agenda.settle(doubt->wire);
    pass_on_causes(circuit, propagate(), result);
  }
  for (Wire wire = 0; wire < circuit.wire_count(); ++wire) {
    if (!agenda.is_settled(wire)) result.order.push_back(wire);
  }
  result.stand_ins.assign(stand_ins.begin(), stand_ins.end());
  result.eliminated.assign(rules.eliminated().begin(), rules.eliminated().end());
  return result;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
