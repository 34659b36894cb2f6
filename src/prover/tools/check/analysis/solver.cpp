#include "prover/tools/check/analysis/solver.h"

#include <map>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

// The values of some open wires as polynomials in one of them, of degree 2 at most.
class Unknown {
 public:
  using Quadratic = std::array<Fr, 3>;  // The constant term comes first.

  Unknown(const PartialWitness& solver, Wire wire) : solver_(solver) {
    wires_[wire] = {Fr(), Fr::one(), Fr()};
  }

  // Returns c - a b without the term of `result`, which is the only wire that has no polynomial, or kNone.
  std::optional<Quadratic> excess(const RowTerms& row, Wire& result) const {
    result = kNone;
    const auto a = value_of(row.a, nullptr), b = value_of(row.b, nullptr);
    auto sum = value_of(row.c, &result);
    if (!a || !b || !sum) return std::nullopt;
    for (std::size_t i = 0; i < 3; ++i) {
      for (std::size_t j = 0; j < 3; ++j) {
        if ((*a)[i].is_zero() || (*b)[j].is_zero()) continue;
        if (i + j > 2) return std::nullopt;
        (*sum)[i + j] -= (*a)[i] * (*b)[j];
      }
    }
    return sum;
  }
  void define(Wire wire, const Quadratic& value, const Fr& scale) {
    wires_[wire] = {scale * value[0], scale * value[1], scale * value[2]};
  }

 private:
  std::optional<Quadratic> value_of(Terms terms, Wire* missing) const {
    Quadratic sum{};
    for (const auto& [wire, coefficient] : terms) {
      if (solver_.is_set(wire)) {
        sum[0] += coefficient * solver_.values()[wire];
      } else if (const auto found = wires_.find(wire); found != wires_.end()) {
        for (std::size_t i = 0; i < 3; ++i) sum[i] += coefficient * found->second[i];
      } else if (missing == nullptr || std::exchange(*missing, wire) != kNone) {
        return std::nullopt;
      }
    }
    return sum;
  }

  const PartialWitness& solver_;
  std::map<Wire, Quadratic> wires_;
};

}  // namespace

PartialWitness::PartialWitness(const NormalCircuit& circuit, std::span<const Wire> eliminated,
                               WorkMeter& effort)
    : circuit_(circuit),
      effort_(effort),
      agenda_(circuit),
      elimination_(circuit, agenda_, effort),
      needs_neighbours_(circuit.row_count()),
      values_(circuit.wire_count()),
      depths_(circuit.wire_count()) {
  for (const Wire wire : eliminated) {
    for (const Row row : circuit.rows_of(wire)) needs_neighbours_[row] = true;
  }
  values_.reveal_mutable()[0] = Fr::one();
  for (Wire wire = 1; wire < circuit.wire_count(); ++wire) {
    if (circuit.range(wire).is_point()) set(wire, circuit.range(wire).low);
  }
  propagate();
  constant_count_ = checkpoint();
  constexpr std::uint64_t kWorkPerTerm = 64, kTermsOfSmallCircuit = 30'000;
  work_of_attempt_ = kWorkPerTerm * kTermsOfSmallCircuit;
  for (Row row = 0; row < circuit.row_count(); ++row)
    work_of_attempt_ += kWorkPerTerm * circuit.wires_of(row).size();
  restart();
}

void PartialWitness::restart() {
  undo(constant_count_);
  work_limit_ = UINT64_MAX;
  goal_row_ = kNone;
  is_tolerant_ = false;
}

void PartialWitness::require_zero(Row row, Combination sum) {
  goal_row_ = row;
  goal_ = std::move(sum);
  agenda_.add(row, Agenda::kOneOpenWire);
}

Wire PartialWitness::other_open_wire(Row row, Wire first) const {
  if (agenda_.open_count(row) != 2) return kNone;
  return *std::ranges::find_if(circuit_.wires_of(row),
                               [&](Wire wire) { return wire != first && !is_set(wire); });
}

bool PartialWitness::set(Wire wire, const Fr& value, bool is_marked) {
  conflict_depth_ = 0;
  return assign(wire, value, is_marked ? 1 : 0, kNone);
}

bool PartialWitness::assign(Wire wire, const Fr& value, std::uint8_t depth, Row solved_row) {
  if (is_set(wire)) return is_tolerant_ || values()[wire] == value;
  const FieldInterval& range = circuit_.range(wire);
  if (!is_tolerant_ && range.is_known() && !range.contains(value)) return false;
  effort_.spend(circuit_.rows_of(wire).size());
  values_.reveal_mutable()[wire] = value;
  depths_[wire] = depth;
  agenda_.settle(wire, solved_row == goal_row_ ? kNone : solved_row);
  return true;
}

bool PartialWitness::assign_all(Terms values, Row row) {
  const std::uint8_t depth = values.empty() ? 0 : depth_in(row);
  return std::ranges::all_of(values, [&](const Term& value) {
    return assign(value.wire, value.coefficient, depth, kNone);
  });
}

std::uint8_t PartialWitness::depth_in(Row row) const {
  std::uint8_t depth = 0;
  for (const Wire wire : circuit_.wires_of(row)) {
    if (is_set(wire)) depth = std::max(depth, depths_[wire]);
  }
  return depth == 0 || depth == UINT8_MAX || circuit_.row(row).is_linear() ? depth : depth + 1;
}

PartialWitness::Line PartialWitness::line_of(Terms terms) const {
  Line line;
  for (const auto& [wire, coefficient] : terms) {
    if (!is_set(wire)) {
      line.slope = coefficient;
    } else if (!values()[wire].is_zero()) {
      line.known += wire == 0 ? coefficient : coefficient * values()[wire];
    }
  }
  return line;
}

Combination PartialWitness::with_values(Terms terms) const {
  const Term known{0, line_of(terms).known};
  return plus(agenda_.open_part(terms), Fr::one(), {&known, 1});
}

Combination PartialWitness::linearize(Row row) const {
  auto [a, b, c] = circuit_.row(row);
  if (!agenda_.is_settled(a)) std::swap(a, b);
  if (!agenda_.is_settled(a)) return {};
  return plus(with_values(c), -line_of(a).known, with_values(b));
}

bool PartialWitness::solve_for_one(Row index) {
  const RowTerms row = circuit_.row(index);
  const Line a = line_of(row.a), b = line_of(row.b), c = line_of(row.c);
  if (!a.slope.is_zero() && !b.slope.is_zero())
    return true;  // The search chooses one of the roots.
  const Fr slope = c.slope - (a.slope.is_zero() ? a.known * b.slope : a.slope * b.known);
  const Fr rest = a.known * b.known - c.known;
  if (slope.is_zero()) return rest.is_zero();
  return assign(agenda_.open_wire(index), rest * inverse_of(slope), depth_in(index), index);
}

bool PartialWitness::solve_sum(Terms sum, Row row) {
  const Terms open = without_constant(sum);
  const Fr value = -coefficient_of(0, sum);
  if (open.empty()) return value.is_zero();
  if (open.size() == 1)
    return assign(open[0].wire, value * inverse_of(open[0].coefficient), depth_in(row), kNone);
  const auto radix = Radix::of(circuit_, open);
  if (!radix) return true;
  effort_.spend(4 * open.size());
  const auto digits = radix->decode(circuit_, value);
  return digits && assign_all(*digits, row);
}

bool PartialWitness::look_at(Agenda::Entry entry) {
  const Row row = entry.row;
  if (entry.tier != Agenda::kOneOpenWire && agenda_.open_count(row) <= 1) return true;
  effort_.spend(circuit_.wires_of(row).size());
  if (entry.tier == Agenda::kWithNeighbours) {
    const auto linear = [&](Row other) { return linearize(other); };
    if (!assign_all(elimination_.solve_around(row, linear), row)) return false;
    const Combination sum = elimination_.without_partial_sums(row, linear);
    return sum.empty() || solve_sum(sum, row);
  }
  if (row == goal_row_ && !solve_sum(with_values(goal_), row)) return false;
  if (agenda_.open_count(row) <= 1) return solve_for_one(row);
  const Combination sum = linearize(row);
  if (needs_neighbours_[row] && without_constant(sum).size() > 1)
    agenda_.add(row, Agenda::kWithNeighbours);
  return solve_sum(sum, row);
}

bool PartialWitness::propagate() {
  while (const auto entry = agenda_.next()) {
    if (is_exhausted()) return false;
    if (look_at(*entry) || is_tolerant_) continue;
    conflict_depth_ = depth_in(entry->row);
    return false;
  }
  return true;
}

std::optional<std::vector<Fr>> PartialWitness::possible_values(Wire wire) const {
  constexpr std::size_t kMaxFollowedRows = 256;
  Unknown unknown(*this, wire);
  std::vector<Row> rows(circuit_.some_rows_of(wire).begin(), circuit_.some_rows_of(wire).end());
  for (std::size_t next = 0; next < std::min(rows.size(), kMaxFollowedRows); ++next) {
    const Row index = rows[next];
    effort_.spend(4 * circuit_.wires_of(index).size());
    for (const RowTerms& row :
         {circuit_.row(index), RowTerms{.c = index == goal_row_ ? goal_ : Terms()}}) {
      Wire result = kNone;
      const auto excess = unknown.excess(row, result);
      if (!excess) continue;
      const auto& [constant, slope, square] = *excess;
      if (result != kNone) {
        unknown.define(result, *excess, -inverse_of(coefficient_of(result, row.c)));
        rows.insert(rows.end(), circuit_.some_rows_of(result).begin(),
                    circuit_.some_rows_of(result).end());
      } else if (!square.is_zero() || !slope.is_zero()) {
        return roots_of(square, slope, constant);
      }
    }
  }
  return std::nullopt;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
