#include "prover/tools/check/analysis/hazards.h"

#include <map>

#include "prover/tools/check/analysis/comparison.h"
#include "prover/tools/check/analysis/data_flow.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

using enum Hazard::Kind;

bool has_unit_coefficient(const Term& term) { return term.coefficient.squared().is_one(); }

bool is_power_of_ten(const Capped& number) {
  Capped power{{1}};
  while (power < number) power = power * Capped{{10}};
  return power == number;
}

class HazardFinder {
 public:
  HazardFinder(const NormalCircuit& circuit, const Uniqueness& uniqueness)
      : circuit_(circuit),
        uniqueness_(uniqueness),
        flow_(circuit, uniqueness),
        has_hazard_(circuit.wire_count()) {}

  // The more specific patterns come first, because a wire keeps its first hazard.
  std::vector<Hazard> run(WorkMeter& effort) && {
    for (const Wire wire : circuit_.inputs()) check_use(wire);
    for (const Wire wire : circuit_.inputs()) {
      effort.spend(circuit_.rows_of(wire).size());
      if (!effort.is_over()) check_switch(wire);
    }
    for (const auto check : {&HazardFinder::check_selector, &HazardFinder::check_comparison,
                             &HazardFinder::check_packing, &HazardFinder::check_balance}) {
      for (Row row = 0; row < circuit_.row_count() && !effort.is_over(); ++row) {
        effort.spend(circuit_.wires_of(row).size());
        (this->*check)(row);
      }
    }
    for (const Doubt& doubt : uniqueness_.doubts) check_alias(doubt);
    for (Wire wire = 1; wire < circuit_.wire_count(); ++wire) check_dead_end(wire);
    return std::move(hazards_);
  }

 private:
  void add(Hazard::Kind kind, Wire wire, std::optional<Fr> bad_value = {}) {
    if (!has_hazard_[wire]) hazards_.push_back({kind, wire, bad_value});
    has_hazard_[wire] = true;
  }
  [[nodiscard]] bool is_natural(Wire wire) const { return circuit_.range(wire).is_natural(); }
  [[nodiscard]] Fr negative_value_of(Wire wire) const {
    const FieldInterval& range = circuit_.range(wire);
    return range.contains(-Fr::one()) ? -Fr::one() : range.high();
  }

  // Replaces a wire by the sum from which it is derived, if there is one.
  [[nodiscard]] Combination expanded(Terms terms, Wire wire) const {
    constexpr std::size_t kMaxWires = 32;
    const Row row = uniqueness_.reasons[wire];
    if (row == kNone || !flow_.only_derives(row) || !circuit_.row(row).is_linear() ||
        circuit_.wires_of(row).size() > kMaxWires)
      return {terms.begin(), terms.end()};
    const Terms sum = circuit_.row(row).c;
    return plus(terms, -coefficient_of(wire, terms) * inverse_of(coefficient_of(wire, sum)), sum);
  }

  // Expands all wires, as long as the sum stays short. Constant wires become part of the constant.
  [[nodiscard]] Combination fully_expanded(Combination terms) const {
    constexpr std::size_t kMaxRounds = 6, kMaxTerms = 12;
    for (std::size_t round = 0; round < kMaxRounds && terms.size() <= kMaxTerms; ++round) {
      for (const Term& term : Combination(terms)) terms = expanded(terms, term.wire);
    }
    return with_constants_folded(std::move(terms));
  }
  [[nodiscard]] Combination with_constants_folded(Combination terms) const {
    for (Term& term : terms) {
      if (circuit_.range(term.wire).is_point())
        term = {0, term.coefficient * circuit_.range(term.wire).low};
    }
    tidy(terms);
    return terms;
  }
  // Returns whether the wire is a difference that a comparator keeps from being negative.
  [[nodiscard]] bool is_compared_difference(Wire wire) const {
    const Combination difference = fully_expanded({{wire, Fr::one()}});
    if (difference.empty()) return false;
    const auto [begin, end] = compared_.equal_range(difference.back().wire);
    return std::any_of(begin, end, [&](const auto& entry) {
      const auto& [sum, range] = entry.second;
      const Fr factor = difference.back().coefficient * inverse_of(sum.back().coefficient);
      return (factor * range + circuit_.range_of(plus(difference, -factor, sum))).is_natural();
    });
  }

  // A public input is bound to the proof, so its square is the usual way to say that this is all.
  void check_use(Wire input) {
    if (flow_.reaches_check(input) || flow_.reaches_output(input) || circuit_.joins_inputs(input) ||
        circuit_.range(input).is_point())
      return;
    if (!circuit_.is_public(input) || circuit_.rows_of(input).empty()) add(unused_input, input);
  }

  void check_dead_end(Wire wire) {
    if (flow_.is_used(wire) || circuit_.is_input(wire) || circuit_.range(wire).is_point()) return;
    if (flow_.is_verdict(wire)) add(unused_verdict, wire);
    if (flow_.ends_unused_calculation(wire)) add(unused_result, wire);
    if (circuit_.has_bit_row(wire) && circuit_.rows_of(wire).size() == 1) add(loose_bit, wire);
  }

  // Finds a private input that multiplies a value which must be 0, and that nothing else ties down.
  void check_switch(Wire input) {
    if (circuit_.is_public(input) || flow_.is_hashed(input) || flow_.reaches_output(input)) return;
    std::vector<Row> rows(circuit_.rows_of(input).begin(), circuit_.rows_of(input).end());
    for (const Row row :
         circuit_.some_rows_of(input)) {  // A wire such as 1 - skip is the same switch.
      if (!circuit_.row(row).is_linear() || circuit_.wires_of(row).size() != 2) continue;
      const Wire other = circuit_.wires_of(row)[circuit_.wires_of(row)[0] == input ? 1 : 0];
      if (circuit_.is_input(other)) return;
      rows.insert(rows.end(), circuit_.some_rows_of(other).begin(),
                  circuit_.some_rows_of(other).end());
    }
    std::optional<Fr> off;
    for (const Row index : rows) {
      const RowTerms row = circuit_.row(index);
      if (circuit_.makes_bit(index) || flow_.only_derives(index)) continue;
      if (!row.c.empty()) return;
      std::size_t factors = 0;
      for (const Terms factor : {row.a, row.b}) {
        const Combination line = expanded(factor, factor.back().wire);
        if (without_constant(line).size() != 1 || line.back().wire != input) continue;
        ++factors;
        off = -coefficient_of(0, line) * inverse_of(line.back().coefficient);
      }
      // A factor such as index - 5 selects among checks, and is no switch.
      if (factors != 1 || !FieldInterval::bit().contains(*off)) return;
    }
    if (off && circuit_.range(input).contains(*off)) add(optional_check, input, off);
  }

  // Finds s (y - x) + x, and (1 - s) x + s y, for an input s that need not be a bit.
  void check_selector(Row index) {
    if (result_of_zero_test(circuit_, index) != kNone) return;
    const RowTerms row = circuit_.row(index);
    for (const auto& [factor, other] : {std::pair(row.a, row.b), std::pair(row.b, row.a)}) {
      if (without_constant(factor).size() != 1 || without_constant(row.c).empty() ||
          has_wire(other, factor.back().wire))
        continue;
      const Combination selector = expanded(factor, factor.back().wire);
      if (without_constant(selector).size() != 1) continue;
      const Wire wire = selector.back().wire;
      if (!circuit_.is_input(wire) || circuit_.range(wire).is_bit() || has_hazard_[wire]) continue;
      const bool is_complement =
          selector.size() == 2 && selector[0].coefficient == -selector[1].coefficient;
      if (is_complement ? is_factor_of_a_result(wire)
                        : selector.size() == 1 && is_added_back(other, row.c))
        add(selector_not_bit, wire, Fr::from_u64(2));
    }
  }
  [[nodiscard]] bool is_factor_of_a_result(Wire wire) const {
    return std::ranges::any_of(circuit_.some_rows_of(wire), [&](Row index) {
      const auto [a, b, c] = circuit_.row(index);
      return !c.empty() && has_wire(a, wire) != has_wire(b, wire) &&
             ((a.size() == 1 && a[0].wire == wire) || (b.size() == 1 && b[0].wire == wire));
    });
  }
  // Returns whether the factor is a difference, and the product is added to one of its two wires.
  [[nodiscard]] bool is_added_back(Terms factor, Terms result) const {
    const Combination difference = factor.size() == 1 ? expanded(factor, factor[0].wire)
                                                      : Combination(factor.begin(), factor.end());
    if (difference.size() != 2) return false;
    if (difference[0].wire != 0 && difference[0].coefficient != -difference[1].coefficient)
      return false;
    const auto has_operand = [&](Terms terms) {
      return std::ranges::any_of(without_constant(difference),
                                 [&](const Term& t) { return has_wire(terms, t.wire); });
    };
    return has_operand(result) ||
           (result.size() == 1 &&
            std::ranges::any_of(circuit_.some_rows_of(result[0].wire), [&](Row next) {
              return circuit_.row(next).is_linear() && has_operand(circuit_.row(next).c);
            }));
  }

  // A comparator splits a difference into bits. A negative operand passes for a small one.
  void check_comparison(Row index) {
    constexpr std::size_t kMaxOperands = 8, kMaxBitsOfScale = 40;
    const RowTerms row = circuit_.row(index);
    if (!row.is_linear() || flow_.only_derives(index)) return;
    Combination value;
    for (const Term& term : row.c) {
      if (uniqueness_.reasons[term.wire] != index || !circuit_.has_bit_row(term.wire))
        value.push_back(term);
    }
    const std::size_t bits = row.c.size() - value.size();
    value = with_constants_folded(std::move(value));
    if (bits == 0 || bits >= Capped::cap().bit_count() || value.empty() ||
        value.size() > kMaxOperands + 1)
      return;
    if (Combination sum = fully_expanded(value); !sum.empty())
      compared_.emplace(sum.back().wire, std::pair(sum, circuit_.range_of(value)));
    if (without_constant(value).size() == 1) value = expanded(value, value.back().wire);
    // Adding a power of two to one wire is also how a signed number, such as a carry, is checked.
    const auto is_signed_number = [&] {
      return value.size() == 2 && value[0].wire == 0 && !circuit_.is_input(value[1].wire) &&
             exponent_of(Capped::magnitude_of(value[0].coefficient));
    };
    if (is_signed_number()) return;
    for (const Term& term : Combination(value)) {
      if (!is_natural(term.wire) && !flow_.is_hashed(term.wire)) value = expanded(value, term.wire);
    }
    const Terms operands = without_constant(value);
    const auto is_scaled_a_little = [](const Term& term) {
      return Capped::magnitude_of(term.coefficient).bit_count() <= kMaxBitsOfScale;
    };
    if (value.size() < 2 || operands.size() > kMaxOperands ||
        !std::ranges::all_of(operands, is_scaled_a_little))
      return;
    for (const Term& term : operands) {
      if (is_natural(term.wire) || is_signed_number()) continue;
      add(value[0].wire == 0 ? unbounded_operand : unbounded_term, term.wire,
          negative_value_of(term.wire));
    }
  }

  // Finds inputs in a sum with powers of two or ten that can be larger than the room for them.
  void check_packing(Row index) {
    const RowTerms row = circuit_.row(index);
    const auto is_input = [&](Wire wire) { return circuit_.is_input(wire); };
    if (std::ranges::none_of(circuit_.wires_of(index), is_input)) return;
    std::array<std::vector<std::pair<Capped, Wire>>, 2> sides;
    for (const auto& [wire, coefficient] : without_constant(row.c)) {
      const Capped weight = Capped::magnitude_of(coefficient);
      if (!exponent_of(weight) && !is_power_of_ten(weight)) return;
      sides[circom::is_negative(coefficient) ? 1 : 0].emplace_back(weight, wire);
    }
    for (auto& digits : sides) {
      constexpr std::size_t kMinBitsOfAdder = 8;
      std::ranges::sort(digits);
      const bool are_distinct =
          std::ranges::adjacent_find(digits, {}, &std::pair<Capped, Wire>::first) == digits.end();
      if (digits.size() < (are_distinct ? 2 : kMinBitsOfAdder) ||
          digits.back().first < digits.front().first * Capped{{4}})
        continue;
      const bool is_binary = exponent_of(digits.back().first).has_value();
      // 100 x + y is more often a price than a number, unlike 10^18 x + y.
      constexpr std::size_t kMaxBitsOfPrice = 32;
      if (!is_binary && digits.size() < 3 && digits.back().first.bit_count() <= kMaxBitsOfPrice)
        continue;
      for (std::size_t i = 0; i < digits.size(); ++i) {
        const auto [weight, wire] = digits[i];
        if (!is_input(wire)) continue;
        const bool has_next = are_distinct && i + 1 < digits.size();
        const Fr room =
            has_next ? digits[i + 1].first.element() * inverse_of(weight.element()) : -Fr::one();
        if (!is_natural(wire) || (has_next && is_binary && circuit_.range(wire).contains(room)))
          add(overlapping_values, wire, room);
      }
    }
  }

  // Finds a sum of amounts of which some have a range check, and others can be negative.
  void check_balance(Row index) {
    constexpr std::size_t kMinBitsOfAmount = 8;
    const Terms terms = without_constant(circuit_.row(index).c);
    if (!circuit_.row(index).is_linear() || terms.size() < 3 ||
        !std::ranges::all_of(terms, has_unit_coefficient))
      return;
    const auto is_amount = [&](Wire wire) {
      return is_natural(wire) && circuit_.range(wire).spread.bit_count() >= kMinBitsOfAmount;
    };
    const auto matters = [&](Wire wire) {
      return circuit_.is_input(wire) || circuit_.is_output(wire) || flow_.is_hashed(wire);
    };
    const auto is_only_summed = [&](Wire wire) {
      return std::ranges::all_of(circuit_.some_rows_of(wire),
                                 [&](Row row) { return circuit_.row(row).is_linear(); });
    };
    const auto fits = [&](Wire wire) {
      return is_natural(wire) || matters(wire) || is_only_summed(wire);
    };
    const auto wires = circuit_.wires_of(index);
    // Without any range check, a balance shows in that its terms are inputs, and several are in notes.
    const bool is_of_notes =
        std::ranges::all_of(wires, [&](Wire wire) { return circuit_.is_input(wire); }) &&
        std::ranges::count_if(wires, [&](Wire wire) { return flow_.is_hashed(wire); }) >= 2;
    if (!is_of_notes &&
        (std::ranges::none_of(wires, is_amount) || !std::ranges::all_of(wires, fits)))
      return;
    // A total is bounded as soon as its terms are, so it is not named.
    const auto is_suspect = [&](Wire wire) {
      return !is_natural(wire) && matters(wire) && !is_compared_difference(wire);
    };
    const auto added = std::ranges::count(terms, Fr::one(), &Term::coefficient);
    for (const Term& term : terms) {
      const bool is_total = (term.coefficient.is_one() ? added : std::ssize(terms) - added) == 1;
      if (is_suspect(term.wire) && !is_total)
        add(unbounded_term, term.wire, negative_value_of(term.wire));
    }
  }

  void check_alias(const Doubt& doubt) {
    if (doubt.kind != Doubt::Kind::digits) return;
    Combination bits;
    for (const Term& term : circuit_.row(doubt.row).c) {
      if (circuit_.has_bit_row(term.wire)) bits.push_back(term);
    }
    if (as_binary_number(circuit_, bits).size() >= Capped::cap().bit_count())
      add(aliased_bits, doubt.wire);
  }

  const NormalCircuit& circuit_;
  const Uniqueness& uniqueness_;
  const DataFlow flow_;
  std::vector<bool> has_hazard_;
  // The sums that are split into bits, with their ranges, by their last wires.
  std::multimap<Wire, std::pair<Combination, FieldInterval>> compared_;
  std::vector<Hazard> hazards_;
};

}  // namespace

std::vector<Hazard> find_hazards(const NormalCircuit& circuit, const Uniqueness& uniqueness,
                                 WorkMeter& effort) {
  return HazardFinder(circuit, uniqueness).run(effort);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
