// The proof begins with the constraints that make a wire a bit by themselves. It then looks at each
// constraint once all of its wires but one have an interval, and tries to solve it for that wire. If
// an interval becomes narrower, its constraints are looked at again.
#include "prover/circom/constraints/wire_ranges.h"

#include <algorithm>
#include <deque>

namespace zkp::prover::circom::inline ZKP_CURVE {
namespace {

using Combination = std::span<const Term>;

// A constraint a * b = c.
struct Constraint {
  Combination a, b, c;
};

Fr coefficient_of(std::uint32_t wire, Combination terms) {
  Fr sum;
  for (const Term& term : terms) {
    if (term.wire == wire) sum += term.coefficient;
  }
  return sum;
}

bool has_no_other_wire(std::uint32_t wire, Combination terms) {
  return std::ranges::all_of(terms, [&](const Term& t) { return t.wire == wire || t.wire == 0; });
}

// Returns whether `terms` is a multiple of `of` with the same order of wires.
bool is_multiple(Combination terms, Combination of) {
  return !of.empty() && !of[0].coefficient.is_zero() &&
         std::ranges::equal(terms, of, [&](const Term& x, const Term& y) {
           return x.wire == y.wire &&
                  x.coefficient * of[0].coefficient == y.coefficient * terms[0].coefficient;
         });
}

Fr quick_inverse(const Fr& value) { return value.squared().is_one() ? value : value.inverse(); }

class RangeProver {
 public:
  RangeProver(const ConstraintSystem& system, const Incidence& incidence)
      : system_(system),
        incidence_(incidence),
        ranges_(system.wire_count),
        reasons_(system.wire_count, kNoRow),
        changes_(system.wire_count),
        unknown_counts_(system.constraint_count()),
        is_queued_(system.constraint_count()) {
    ranges_[0] = FieldInterval::point(Fr::one());
    for (std::uint32_t row = 0; row < unknown_counts_.size(); ++row) {
      unknown_counts_[row] = static_cast<std::uint32_t>(incidence.wires_of(row).size());
      enqueue(row);
    }
  }

  std::vector<FieldInterval> run(const std::stop_token& stop) && {
    for (std::uint32_t row = 0; row < unknown_counts_.size(); ++row) {
      const auto [a, b, c] = constraint(row);
      if (!c.empty()) continue;
      find_test_for_zero(a, b, row);
      find_test_for_zero(b, a, row);
      if (incidence_.wires_of(row).size() != 2) continue;
      std::size_t rows_left = kMaxCases;
      if (const auto roots = roots_of_product(a, b, rows_left))
        learn(roots->wire, roots->range, kNoRow);
    }
    for (; !queue_.empty() && !stop.stop_requested(); queue_.pop_front()) {
      const std::uint32_t row = queue_.front();
      examine(row);
      is_queued_[row] = false;
    }
    return std::move(ranges_);
  }

 private:
  static constexpr std::uint32_t kNoRow = ~std::uint32_t{0};
  static constexpr std::size_t kMaxCases = 32, kMaxTermsOfCases = 32, kMaxChanges = 6;

  [[nodiscard]] Constraint constraint(std::uint32_t row) const {
    return {system_.a.row(row), system_.b.row(row), system_.c.row(row)};
  }
  static bool is_short(const Constraint& row) {
    return row.a.size() + row.b.size() + row.c.size() <= kMaxTermsOfCases;
  }

  void enqueue(std::uint32_t row) {
    if (unknown_counts_[row] > 1 || is_queued_[row]) return;
    is_queued_[row] = true;
    queue_.push_back(row);
  }

  void learn(std::uint32_t wire, const FieldInterval& range, std::uint32_t reason) {
    const FieldInterval narrower = intersection(ranges_[wire], range);
    if (!(narrower.spread < ranges_[wire].spread) || changes_[wire] == kMaxChanges) return;
    const bool is_first = changes_[wire]++ == 0;
    ranges_[wire] = narrower;
    reasons_[wire] = reason;
    for (const std::uint32_t row : incidence_.rows_of(wire)) {
      if (is_first) --unknown_counts_[row];
      enqueue(row);
    }
  }

  // Solves the row for its widest wire. An equation of two or three wires may narrow any of them.
  void examine(std::uint32_t row) {
    const auto wires = incidence_.wires_of(row);
    if (wires.empty()) return;
    const Constraint terms = constraint(row);
    const std::uint32_t widest =
        std::ranges::max(wires, {}, [&](std::uint32_t wire) { return ranges_[wire].spread; });
    const bool tries_all = unknown_counts_[row] == 0 && terms.a.empty() && wires.size() <= 3;
    for (const std::uint32_t wire : wires) {
      const bool is_wanted = tries_all || wire == widest || reasons_[wire] == row;
      if (is_wanted && !ranges_[wire].is_point()) learn(wire, solve(terms, wire, wires), row);
    }
  }

  // Takes the factors of a constraint `tested` * x = 0. With another one of the form
  // `tested` * y = 1 - x, as in circomlib's IsZero, x is 1 unless it is 0.
  void find_test_for_zero(Combination tested, Combination other, std::uint32_t its_row) {
    if (other.size() != 1 || other[0].coefficient.is_zero()) return;
    const std::uint32_t x = other[0].wire;
    for (const std::uint32_t row : incidence_.rows_near(x, its_row)) {
      const auto [a, b, c] = constraint(row);
      if (c.size() != 2 || !has_no_other_wire(x, c)) continue;
      const Fr constant = coefficient_of(0, c);
      if (constant.is_zero() || coefficient_of(x, c) != -constant) continue;
      if (is_multiple(a, tested) || is_multiple(b, tested)) learn(x, FieldInterval::bit(), kNoRow);
    }
  }

  // A product such as v (v - 1) (v - 2) has a wire for each partial product, and is 0 only at its roots.
  struct Roots {
    std::uint32_t wire;
    FieldInterval range;
  };
  std::optional<Roots> roots_of_product(Combination a, Combination b,
                                        std::size_t& rows_left) const {
    const auto of_a = roots_of_factor(a, rows_left), of_b = roots_of_factor(b, rows_left);
    if (!of_a || !of_b || of_a->wire != of_b->wire) return std::nullopt;
    return Roots{of_a->wire, hull(of_a->range, of_b->range)};
  }
  std::optional<Roots> roots_of_factor(Combination factor, std::size_t& rows_left) const {
    if (factor.empty() || factor.size() > 2) return std::nullopt;
    const std::uint32_t wire = std::ranges::max(factor, {}, &Term::wire).wire;
    const Fr slope = coefficient_of(wire, factor), constant = coefficient_of(0, factor);
    if (wire == 0 || slope.is_zero() || !has_no_other_wire(wire, factor)) return std::nullopt;
    if (constant.is_zero() && incidence_.rows_of(wire).size() == 2) {
      for (const std::uint32_t row : incidence_.rows_of(wire)) {
        const auto [a, b, c] = constraint(row);
        if (c.size() != 1 || c[0].wire != wire || rows_left == 0) continue;
        if (const auto roots = roots_of_product(a, b, --rows_left)) return roots;
      }
    }
    return Roots{wire, FieldInterval::point(-constant * quick_inverse(slope))};
  }

  [[nodiscard]] FieldInterval solve(const Constraint& row, std::uint32_t wire,
                                    std::span<const std::uint32_t> wires) const {
    const Fr in_a = coefficient_of(wire, row.a), in_b = coefficient_of(wire, row.b);
    const Fr in_c = coefficient_of(wire, row.c);
    if (in_a.is_zero() && in_b.is_zero()) {
      return in_c.is_zero() ? FieldInterval()
                            : solve_for_result(row, quick_inverse(in_c), wire, wires);
    }
    if (in_a.is_zero() || in_b.is_zero()) {
      const FieldInterval factor = interval_of(in_a.is_zero() ? row.a : row.b, Fr::one(), wire);
      const Fr slope = in_c - factor.low * (in_a + in_b);
      if (!factor.is_point() || slope.is_zero()) return {};
      return solve_with_factor(factor.low, in_a.is_zero() ? row.b : row.a, row.c,
                               quick_inverse(slope), wire);
    }
    if (wires.size() == 1) {  // A quadratic equation has no third root.
      const Fr a = coefficient_of(0, row.a), b = coefficient_of(0, row.b);
      const Fr c = coefficient_of(0, row.c);
      if (a * b == c && (a + in_a) * (b + in_b) == c + in_c) return FieldInterval::bit();
    }
    if (!row.c.empty()) return {};
    // One of the two factors is 0.
    return hull(interval_of(row.a, -quick_inverse(in_a), wire),
                interval_of(row.b, -quick_inverse(in_b), wire));
  }

  // Bounds `scale` times the terms of all wires but `without`.
  [[nodiscard]] FieldInterval interval_of(Combination terms, const Fr& scale,
                                          std::uint32_t without) const {
    FieldInterval sum = FieldInterval::point({});
    for (const Term& term : terms) {
      if (term.wire != without) sum = sum + term.coefficient * scale * ranges_[term.wire];
      if (!sum.is_known()) break;
    }
    return sum;
  }

  // The next three functions bound the wire as scale * (a * b - c), without its own terms.
  [[nodiscard]] FieldInterval solve_for_result(const Constraint& row, const Fr& scale,
                                               std::uint32_t wire,
                                               std::span<const std::uint32_t> wires) const {
    const FieldInterval exact = solve_by_cases(row, scale, wire, wires);
    if (exact.is_known()) return exact;
    if (row.a.empty() || row.b.empty()) return interval_of(row.c, -scale, wire);
    const FieldInterval a = interval_of(row.a, Fr::one(), wire),
                        b = interval_of(row.b, Fr::one(), wire);
    const bool a_selects = a.spread < b.spread;
    const FieldInterval& selector = a_selects ? a : b;
    if (selector.spread < Capped{{2}} && is_short(row)) {  // A multiplexer gives one of its inputs.
      const Combination other = a_selects ? row.b : row.a;
      return hull(solve_with_factor(selector.low, other, row.c, scale, wire),
                  solve_with_factor(selector.high(), other, row.c, scale, wire));
    }
    if (is_multiple(row.a, row.b)) {
      const Fr ratio = row.a[0].coefficient * quick_inverse(row.b[0].coefficient);
      return ratio * scale * square_of(b) + interval_of(row.c, -scale, wire);
    }
    return interval_of(row.a, scale, wire) * b + interval_of(row.c, -scale, wire);
  }

  // Bounds the wire if one factor has this value. Terms of one wire may then cancel each other.
  [[nodiscard]] FieldInterval solve_with_factor(const Fr& factor, Combination other, Combination c,
                                                const Fr& scale, std::uint32_t wire) const {
    std::vector<Term> terms(c.begin(), c.end());
    const std::size_t searched = std::min(terms.size(), kMaxTermsOfCases);
    for (const Term& term : other) {
      const auto end = terms.begin() + static_cast<std::ptrdiff_t>(searched);
      const auto same = std::ranges::find(terms.begin(), end, term.wire, &Term::wire);
      (same == end ? terms.emplace_back(term.wire) : *same).coefficient -=
          factor * term.coefficient;
    }
    return interval_of(terms, -scale, wire);
  }

  // Tries all values of the other wires. SHA-256's XOR of x, y and z has a wire for y z, and is only
  // a bit because that wire is not free. So cases that violate the wires' own constraints are skipped.
  [[nodiscard]] FieldInterval solve_by_cases(const Constraint& row, const Fr& scale,
                                             std::uint32_t solved,
                                             std::span<const std::uint32_t> wires) const {
    if (!is_short(row)) return {};
    std::size_t cases = 1;
    std::vector<std::uint32_t> known;
    for (const std::uint32_t wire : wires) {
      if (wire == solved) continue;
      if (Capped{{kMaxCases}} < ranges_[wire].spread || !ranges_[wire].is_known()) return {};
      cases *= size_of(wire);
      if (cases > kMaxCases) return {};
      known.push_back(wire);
    }
    std::vector<Constraint> conditions;
    for (const std::uint32_t wire : known) {
      if (reasons_[wire] == kNoRow || !is_short(constraint(reasons_[wire]))) continue;
      const auto its_wires = incidence_.wires_of(reasons_[wire]);
      if (its_wires.size() > 1 && std::ranges::includes(known, its_wires)) {
        conditions.push_back(constraint(reasons_[wire]));
      }
    }
    std::optional<FieldInterval> all;
    for (std::size_t number = 0; number < cases; ++number) {
      const std::vector<Term> values = values_in_case(number, known);
      const auto holds = [&](const Constraint& other) { return excess(other, values).is_zero(); };
      if (!std::ranges::all_of(conditions, holds)) continue;
      const FieldInterval value = FieldInterval::point(scale * excess(row, values));
      all = all ? hull(*all, value) : value;
    }
    return all.value_or(FieldInterval());
  }

  [[nodiscard]] std::size_t size_of(std::uint32_t wire) const {
    return static_cast<std::size_t>(ranges_[wire].spread.limbs[0]) + 1;
  }
  // Returns pairs of a wire and its value.
  [[nodiscard]] std::vector<Term> values_in_case(std::size_t number,
                                                 std::span<const std::uint32_t> wires) const {
    std::vector<Term> values = {{0, Fr::one()}};
    for (const std::uint32_t wire : wires) {
      values.push_back({wire, ranges_[wire].low + Fr::from_u64(number % size_of(wire))});
      number /= size_of(wire);
    }
    return values;
  }
  // Returns a * b - c, where wires without a value count as 0.
  static Fr excess(const Constraint& row, Combination values) {
    const auto value_of = [&](Combination terms) {
      Fr sum;
      for (const Term& term : terms) sum += term.coefficient * coefficient_of(term.wire, values);
      return sum;
    };
    return value_of(row.a) * value_of(row.b) - value_of(row.c);
  }

  const ConstraintSystem& system_;
  const Incidence& incidence_;
  std::vector<FieldInterval> ranges_;
  std::vector<std::uint32_t> reasons_;  // The row that has given each wire its interval.
  std::vector<std::uint8_t> changes_;   // How often each interval has changed.
  std::vector<std::uint32_t>
      unknown_counts_;  // The number of each row's wires without an interval.
  std::vector<bool> is_queued_;
  std::deque<std::uint32_t> queue_;
};

ValueRange small_range_of(const FieldInterval& interval) {
  constexpr Capped kLimit{{1 << 16}};
  const Capped magnitude = Capped::magnitude_of(interval.low);
  if (!interval.is_known() || kLimit < magnitude || kLimit < interval.spread) return {};
  const auto min =
      static_cast<std::int64_t>(magnitude.limbs[0]) * (is_negative(interval.low) ? -1 : 1);
  return ValueRange::between(min, min + static_cast<std::int64_t>(interval.spread.limbs[0]));
}

}  // namespace

std::vector<FieldInterval> prove_intervals(const ConstraintSystem& system,
                                           const Incidence& incidence,
                                           const std::stop_token& stop) {
  return RangeProver(system, incidence).run(stop);
}

WireRanges prove_ranges(const ConstraintSystem& system, const std::stop_token& stop) {
  WireRanges ranges;
  ranges.reserve(system.wire_count);
  for (const FieldInterval& interval : prove_intervals(system, Incidence(system), stop))
    ranges.push_back(small_range_of(interval));
  return ranges;
}

void narrow(WireRanges& ranges, const WireRanges& others) {
  ranges.resize(std::max(ranges.size(), others.size()));
  for (std::size_t wire = 0; wire < others.size(); ++wire) {
    ValueRange& range = ranges[wire];
    const ValueRange& other = others[wire];
    if (!other.is_known()) continue;
    range = !range.is_known() ? other
                              : ValueRange::between(std::max(range.min, other.min),
                                                    std::min(range.max, other.max));
  }
}

}  // namespace zkp::prover::circom::inline ZKP_CURVE
