#include "prover/tools/check/analysis/search.h"

#include "prover/tools/check/analysis/divisors.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

Search::Search(const NormalCircuit& circuit, const Uniqueness& uniqueness, WorkMeter& effort)
    : circuit_(circuit),
      uniqueness_(uniqueness),
      effort_(effort),
      solver_(circuit, uniqueness.eliminated, effort),
      inputs_(circuit.inputs().begin(), circuit.inputs().end()) {
  // An input such as the root of a tree stands where circom puts the target of an assignment.
  const auto lateness = [&](Wire wire) {
    const bool is_result = std::ranges::any_of(circuit.some_rows_of(wire), [&](Row row) {
      const Terms c = circuit.row(row).c;
      const auto is_target = [](const Term& term) { return term.coefficient == -Fr::one(); };
      return c.size() < 32 && coefficient_of(wire, c) == -Fr::one() &&
             std::ranges::count_if(c, is_target) == 1;
    });
    return (is_result && !circuit.has_bit_row(wire) ? 2 : 0) + (circuit.is_public(wire) ? 1 : 0);
  };
  std::vector<std::pair<int, Wire>> ranked;
  for (const Wire wire : inputs_) ranked.emplace_back(lateness(wire), wire);
  std::ranges::sort(ranked);
  std::ranges::transform(ranked, inputs_.begin(), &std::pair<int, Wire>::second);
}

Fr Search::preferred_value(Wire wire, const Wish& wish) {
  if (!wish.like.empty()) return wish.like[wire];
  const std::uint64_t any = random_.next_u64();
  const std::array<std::uint64_t, 6> numbers{2 + any % 120, 0, 1, any % 2, wire, any};
  const std::uint64_t number = numbers[wish.style % numbers.size()];
  const FieldInterval& range = circuit_.range(wire);
  if (range.contains(Fr::from_u64(number))) return Fr::from_u64(number);
  const Fr start = range.contains({}) ? Fr() : range.low;
  const Capped room = Capped::of(range.high() - start);
  return start + Fr::from_u64(room.bit_count() < 64 ? any % (room.limbs[0] + 1) : any % 120);
}

std::vector<Fr> Search::other_values(Wire wire, const Fr& usual) {
  const Fr one = Fr::one(), two = one.doubled();
  const FieldInterval& range = circuit_.range(wire);
  std::vector<Fr> values = solver_.possible_values(wire).value_or(
      std::vector{usual + one, usual - one, usual + two, usual - two, Fr(), one,
                  range.is_known() ? range.high() : -usual});
  std::vector<Fr> others;
  for (const Fr& value : values) {
    if (value != usual && range.contains(value) && std::ranges::count(others, value) == 0)
      others.push_back(value);
  }
  return others;
}

bool Search::try_value(Wire wire, const Fr& value) {
  const std::size_t before = solver_.checkpoint();
  if (solver_.set(wire, value) && solver_.propagate()) return true;
  solver_.undo(before);
  return false;
}

bool Search::choose(std::span<const Wire> wires, const Wish& wish) {
  effort_.spend(wires.size() / 16);
  for (const Wire wire : wires) {
    if (solver_.is_set(wire)) continue;
    const Fr preferred = preferred_value(wire, wish);
    if (try_value(wire, preferred)) continue;
    failure_depth_ = solver_.conflict_depth();
    const auto fits = [&](const Fr& value) { return try_value(wire, value); };
    if (std::ranges::any_of(other_values(wire, preferred), fits)) continue;
    if (!wish.is_tolerant || solver_.is_exhausted()) return false;
    solver_.set_tolerant(true);
    try_value(wire, preferred);
  }
  return true;
}

std::optional<Values> Search::find(const Wish& wish) {
  solver_.restart();
  if (!wish.fixed.empty())
    solver_.limit_work();  // An unusual value can make each step read a long sum again.
  for (const auto& [wire, value] : wish.fixed) {
    if (!solver_.set(wire, value)) return std::nullopt;
  }
  if (const Doubt* doubt = wish.zero_divisor) {
    solver_.require_zero(doubt->row, *divisor_of(circuit_.row(doubt->row), doubt->wire));
    if (!solver_.set(doubt->wire, preferred_value(doubt->wire, wish))) return std::nullopt;
  }
  if (!solver_.propagate()) return std::nullopt;
  for (std::size_t left = wish.begins_at_end ? uniqueness_.order.size() : 0; left-- > 0;) {
    const Wire wire = uniqueness_.order[left];
    if (!solver_.is_set(wire) && !solver_.is_exhausted()) try_value(wire, wish.like[wire]);
  }
  if (!choose(inputs_, wish) || !choose(uniqueness_.order, wish)) return std::nullopt;
  return Values::copy_of(solver_.values());
}

void Search::vary(std::span<const Fr> first, IsWanted is_wanted, OnVariant on_variant) {
  // `first` may violate constraints. Its values are taken as they are, and only changes are checked.
  const auto follow = [&](std::span<const Wire> wires) {
    solver_.set_tolerant(true);
    for (const Wire wire : wires) solver_.set(wire, first[wire]);
    solver_.propagate();
    solver_.set_tolerant(false);
  };
  solver_.restart();
  std::span<const Wire> rest = uniqueness_.order;
  for (const Doubt& doubt : uniqueness_.doubts) {
    if (solver_.is_exhausted()) return;
    if (doubt.kind == Doubt::Kind::stand_in || !is_wanted(doubt)) continue;
    const auto place = static_cast<std::size_t>(std::ranges::find(rest, doubt.wire) - rest.begin());
    follow(rest.first(place));
    rest = rest.subspan(place);
    if (!solver_.is_set(doubt.wire)) vary_one(doubt, rest, first, on_variant);
  }
}

void Search::vary_one(const Doubt& doubt, std::span<const Wire> later, std::span<const Fr> first,
                      OnVariant on_variant) {
  const auto attempt = [&](Terms changes) {
    const std::size_t before = solver_.checkpoint();
    const auto set = [&](const Term& change) {
      return solver_.set(change.wire, change.coefficient, true);
    };
    const bool has_begun = std::ranges::all_of(changes, set) && solver_.propagate();
    failure_depth_ = solver_.conflict_depth();
    bool is_enough = false;
    const bool has_changed =
        solver_.is_set(doubt.wire) && solver_.values()[doubt.wire] != first[doubt.wire];
    if (has_changed && has_begun && choose(later, {.like = first})) {
      is_enough = on_variant({doubt, solver_.values()});
    } else if (has_changed && failure_depth_ >= kMinDepthOfLongCalculation &&
               !solver_.is_exhausted()) {
      is_enough = on_variant({doubt, {}});
    }
    solver_.undo(before);
    return is_enough;
  };
  for (const Fr& value : other_values(doubt.wire, first[doubt.wire])) {
    if (attempt(std::array{Term{doubt.wire, value}})) return;
  }
  if (doubt.kind != Doubt::Kind::free) return;
  // The wire may have to change by a multiple of something, as a remainder does if its quotient changes by 1.
  constexpr std::size_t kMaxPartners = 2;
  std::size_t partners = 0;
  for (const Row row : circuit_.some_rows_of(doubt.wire)) {
    const Wire partner = solver_.other_open_wire(row, doubt.wire);
    if (partner == kNone || ++partners > kMaxPartners) continue;
    for (const Fr& step : {-Fr::one(), Fr::one()}) {
      if (attempt(std::array{Term{partner, first[partner] + step}})) return;
    }
  }
  if (doubt.row == kNone) return;
  // A wire among bits that is no bit itself can make up for any change of the others.
  Combination bits;
  for (const Wire wire : circuit_.wires_of(doubt.row)) {
    if (wire != doubt.wire && !solver_.is_set(wire)) bits.push_back({wire, first[wire]});
  }
  if (bits.empty()) return;
  for (Term* flipped : {&bits.front(), &bits.back()}) {
    flipped->coefficient = Fr::one() - flipped->coefficient;
    if (attempt(bits)) return;
  }
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
