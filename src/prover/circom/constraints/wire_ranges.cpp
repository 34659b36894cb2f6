// The proof begins with the constraints that make a wire a bit by themselves. It then looks at each
// constraint once all of its wires but one have a range, and tries to solve it for that wire.
#include "prover/circom/constraints/wire_ranges.h"

#include <algorithm>
#include <numeric>
#include <optional>

#include "base/heap_sort.h"

namespace zkp::prover::circom::inline ZKP_CURVE {
namespace {

using Combination = std::span<const Term>;

// A constraint a * b = c.
struct Constraint {
  Combination a, b, c;
};

// All integers here are within these bounds, so that their products cannot overflow.
constexpr std::int64_t kMaxInteger = 1 << 24;

std::optional<std::int64_t> integer_of(const Fr& value) {
  constexpr Fr kShift = Fr::from_u64(kMaxInteger);
  const math::Uint256 shifted = (value + kShift).to_standard();
  if (!math::less_than(shifted, {2 * kMaxInteger})) return std::nullopt;
  return static_cast<std::int64_t>(shifted[0]) - kMaxInteger;
}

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
  explicit RangeProver(const ConstraintSystem& system)
      : system_(system),
        ranges_(system.wire_count),
        reasons_(system.wire_count, kNoRow),
        unknown_counts_(system.constraint_count()),
        starts_(std::size_t{system.wire_count} + 1) {
    ranges_[0] = {1, 1};
    for (std::uint32_t row = 0; row < unknown_counts_.size(); ++row) {
      for (const std::uint32_t wire : wires_of(row)) {
        ++starts_[wire];
        ++unknown_counts_[row];
      }
      if (unknown_counts_[row] == 1) queue_.push_back(row);
    }
    std::partial_sum(starts_.begin(), starts_.end(), starts_.begin());
    rows_.resize(starts_.back());
    for (auto row = static_cast<std::uint32_t>(unknown_counts_.size()); row-- > 0;) {
      for (const std::uint32_t wire : wires_of(row)) rows_[--starts_[wire]] = row;
    }
  }

  WireRanges run(const std::stop_token& stop) && {
    for (std::uint32_t row = 0; row < unknown_counts_.size(); ++row) {
      const auto [a, b, c] = constraint(row);
      if (!c.empty()) continue;
      find_test_for_zero(a, b);
      find_test_for_zero(b, a);
    }
    for (std::size_t next = 0; next < queue_.size() && !stop.stop_requested(); ++next) {
      const std::uint32_t row = queue_[next];
      if (unknown_counts_[row] != 1) continue;
      std::vector<std::uint32_t> known = wires_of(row);
      const auto place =
          std::ranges::find_if(known, [&](auto i) { return !ranges_[i].is_known(); });
      const std::uint32_t wire = *place;
      known.erase(place);
      learn(wire, solve(constraint(row), wire, known), row);
    }
    return std::move(ranges_);
  }

 private:
  static constexpr std::uint32_t kNoRow = ~std::uint32_t{0};
  static constexpr std::size_t kMaxCases = 32, kMaxTermsOfCases = 32;
  struct Interval {
    std::int64_t min = 0, max = 0;
  };

  [[nodiscard]] Constraint constraint(std::uint32_t row) const {
    return {system_.a.row(row), system_.b.row(row), system_.c.row(row)};
  }
  [[nodiscard]] std::span<const std::uint32_t> rows_of(std::uint32_t wire) const {
    return std::span(rows_).subspan(starts_[wire], starts_[wire + 1] - starts_[wire]);
  }
  // Returns the sorted wires of a row, without repetitions and without wire 0.
  [[nodiscard]] std::vector<std::uint32_t> wires_of(std::uint32_t row) const {
    const auto [a, b, c] = constraint(row);
    std::vector<std::uint32_t> wires;
    for (const Combination terms : {a, b, c}) {
      for (const Term& term : terms) {
        if (term.wire != 0) wires.push_back(term.wire);
      }
    }
    base::heap_sort(wires);
    wires.erase(std::unique(wires.begin(), wires.end()), wires.end());
    return wires;
  }
  static bool is_short(const Constraint& row) {
    return row.a.size() + row.b.size() + row.c.size() <= kMaxTermsOfCases;
  }

  void learn(std::uint32_t wire, const ValueRange& range, std::uint32_t reason) {
    if (!range.is_known() || ranges_[wire].is_known()) return;
    ranges_[wire] = range;
    reasons_[wire] = reason;
    for (const std::uint32_t row : rows_of(wire)) {
      if (--unknown_counts_[row] == 1) queue_.push_back(row);
    }
  }

  // Takes the factors of a constraint `tested` * x = 0. With another one of the form
  // `tested` * y = 1 - x, as in circomlib's IsZero, x is 1 unless it is 0.
  void find_test_for_zero(Combination tested, Combination other) {
    constexpr std::size_t kMaxRowsSearched = 16;
    if (other.size() != 1 || other[0].coefficient.is_zero()) return;
    const std::uint32_t x = other[0].wire;
    const auto rows = rows_of(x);
    for (const std::uint32_t row : rows.first(std::min(rows.size(), kMaxRowsSearched))) {
      const auto [a, b, c] = constraint(row);
      if (c.size() != 2 || !has_no_other_wire(x, c)) continue;
      const Fr constant = coefficient_of(0, c);
      if (constant.is_zero() || coefficient_of(x, c) != -constant) continue;
      if (is_multiple(a, tested) || is_multiple(b, tested)) learn(x, {0, 1}, kNoRow);
    }
  }

  [[nodiscard]] ValueRange solve(const Constraint& row, std::uint32_t wire,
                                 std::span<const std::uint32_t> known) const {
    const Fr in_a = coefficient_of(wire, row.a), in_b = coefficient_of(wire, row.b);
    const Fr in_c = coefficient_of(wire, row.c);
    if (in_a.is_zero() != in_b.is_zero()) return {};
    if (in_a.is_zero()) {
      if (in_c.is_zero()) return {};
      const Fr scale = quick_inverse(in_c);
      const ValueRange exact = solve_by_cases(row, scale, known);
      return exact.is_known() ? exact : solve_by_intervals(row, scale, wire);
    }
    if (known.empty()) {  // A quadratic equation has no third root.
      const Fr a = coefficient_of(0, row.a), b = coefficient_of(0, row.b);
      const Fr c = coefficient_of(0, row.c);
      if (a * b == c && (a + in_a) * (b + in_b) == c + in_c) return {0, 1};
    }
    if (!row.c.empty()) return {};
    // One of the two factors is 0.
    const auto first = interval_of(row.a, -quick_inverse(in_a), wire);
    const auto second = interval_of(row.b, -quick_inverse(in_b), wire);
    if (!first || !second) return {};
    return ValueRange::between(std::min(first->min, second->min),
                               std::max(first->max, second->max));
  }

  // Bounds `scale` times the terms of all wires but `without`.
  [[nodiscard]] std::optional<Interval> interval_of(Combination terms, const Fr& scale,
                                                    std::uint32_t without) const {
    Interval sum;
    for (const Term& term : terms) {
      if (term.wire == without) continue;
      const auto factor = integer_of(term.coefficient * scale);
      if (!factor) return std::nullopt;
      const auto [min, max] = ranges_[term.wire];
      sum.min += std::min(*factor * min, *factor * max);
      sum.max += std::max(*factor * min, *factor * max);
      if (sum.min < -kMaxInteger || sum.max > kMaxInteger) return std::nullopt;
    }
    return sum;
  }

  // These two functions bound the wire as scale * (a * b - c), without its own terms.
  [[nodiscard]] ValueRange solve_by_intervals(const Constraint& row, const Fr& scale,
                                              std::uint32_t wire) const {
    const auto a = interval_of(row.a, scale, wire), b = interval_of(row.b, Fr::one(), wire);
    const auto c = interval_of(row.c, scale, wire);
    if (!a || !b || !c) return {};
    const auto [min, max] =
        std::minmax({a->min * b->min, a->min * b->max, a->max * b->min, a->max * b->max});
    return ValueRange::between(min - c->max, max - c->min);
  }

  // Tries all values of the known wires. SHA-256's XOR of x, y and z has a wire for y z, and is only
  // a bit because that wire is not free. So cases that violate the wires' own constraints are skipped.
  [[nodiscard]] ValueRange solve_by_cases(const Constraint& row, const Fr& scale,
                                          std::span<const std::uint32_t> known) const {
    if (!is_short(row)) return {};
    std::size_t cases = 1;
    std::vector<Constraint> conditions;
    for (const std::uint32_t wire : known) {
      cases *= size_of(ranges_[wire]);
      if (cases > kMaxCases) return {};
      if (reasons_[wire] == kNoRow || !is_short(constraint(reasons_[wire]))) continue;
      const auto its_wires = wires_of(reasons_[wire]);
      if (its_wires.size() > 1 && std::ranges::includes(known, its_wires)) {
        conditions.push_back(constraint(reasons_[wire]));
      }
    }
    Interval hull{kMaxInteger, -kMaxInteger};
    for (std::size_t number = 0; number < cases; ++number) {
      const std::vector<Term> values = values_in_case(number, known);
      const auto holds = [&](const Constraint& other) { return excess(other, values).is_zero(); };
      if (!std::ranges::all_of(conditions, holds)) continue;
      const auto value = integer_of(scale * excess(row, values));
      if (!value) return {};
      hull = {std::min(hull.min, *value), std::max(hull.max, *value)};
    }
    return ValueRange::between(hull.min, hull.max);
  }

  static std::size_t size_of(const ValueRange& range) {
    return static_cast<std::size_t>(range.max - range.min) + 1;
  }
  // Returns pairs of a wire and its value.
  [[nodiscard]] std::vector<Term> values_in_case(std::size_t number,
                                                 std::span<const std::uint32_t> wires) const {
    constexpr Fr kShift = Fr::from_u64(kMaxInteger);
    std::vector<Term> values = {{0, Fr::one()}};
    for (const std::uint32_t wire : wires) {
      const ValueRange& range = ranges_[wire];
      const auto shifted = static_cast<std::uint64_t>(kMaxInteger + range.min);
      values.push_back({wire, Fr::from_u64(shifted + number % size_of(range)) - kShift});
      number /= size_of(range);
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
  WireRanges ranges_;
  std::vector<std::uint32_t> reasons_;         // The row that has given each wire its range.
  std::vector<std::uint32_t> unknown_counts_;  // The number of each row's wires without a range.
  std::vector<std::size_t> starts_;            // Where the rows of each wire begin in rows_.
  std::vector<std::uint32_t> rows_, queue_;
};

}  // namespace

WireRanges prove_ranges(const ConstraintSystem& system, const std::stop_token& stop) {
  return RangeProver(system).run(stop);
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
