#include "prover/tools/check/analysis/circuit.h"

#include <numeric>

#include "prover/circom/constraints/wire_ranges.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

bool is_input_wire(const circom::ConstraintSystem& system, Wire wire) {
  if (wire <= system.public_count()) return wire > system.public_output_count;
  const std::uint64_t end = std::uint64_t{system.public_count()} + system.private_input_count;
  return wire <= end && label_of(system, wire) <= end;
}

Fr evaluate(Terms terms, std::span<const Fr> values) {
  Fr sum;
  for (const Term& term : terms) sum += term.coefficient * values[term.wire];
  return sum;
}

NormalCircuit::NormalCircuit(const circom::ConstraintSystem& original, const std::stop_token& stop)
    : parents_(original.wire_count), constant_places_(original.wire_count, kNone) {
  std::iota(parents_.begin(), parents_.end(), 0);
  merge_wires(original);
  system_.wire_count = original.wire_count;
  system_.a.terms.reserve(original.a.terms.size());
  system_.b.terms.reserve(original.b.terms.size());
  system_.c.terms.reserve(original.c.terms.size());
  Sides sides;
  for (std::size_t row = 0; row < original.constraint_count(); ++row) {
    read_row(original, row, sides);
    auto& [a, b, c] = sides;
    if (c.empty() && without_constant(a).size() > 1 && exclude_each_other(a, b)) {
      // a is 0, or has the one value at which b is 0. The new wire is a divided by that value.
      const Fr ratio = a.back().coefficient * inverse_of(b.back().coefficient);
      const Fr value = plus(a, -ratio, b)[0].coefficient;
      const Term bit{system_.wire_count++, Fr::one()};
      added_.push_back(plus({}, inverse_of(value), a));
      add_row({}, {}, plus(added_.back(), -Fr::one(), {&bit, 1}));
      add_row({&bit, 1}, std::array{Term{0, -Fr::one()}, bit}, {});
    } else if (!a.empty() || !c.empty()) {
      add_row(a, b, c);
    }
  }
  incidence_ = circom::Incidence(system_);
  ranges_ = circom::prove_intervals(system_, incidence_, stop);
  assign_roles(original);
}

// Equalities come first, as with circom's --O1, so that a constant reaches all wires that equal it.
void NormalCircuit::merge_wires(const circom::ConstraintSystem& original) {
  Sides sides;
  const Combination& c = sides[2];
  for (const bool takes_constants : {false, true}) {
    for (std::size_t row = 0; row < original.constraint_count(); ++row) {
      if (!original.a.row(row).empty() || original.c.row(row).size() > 2) continue;
      read_row(original, row, sides);
      const Terms wires = without_constant(c);
      if (takes_constants && wires.size() == 1) {
        constant_places_[wires[0].wire] = static_cast<std::uint32_t>(constants_.size());
        constants_.push_back(-coefficient_of(0, c) * inverse_of(wires[0].coefficient));
      } else if (wires.size() == 2 && c[0].coefficient == -c[1].coefficient) {
        parents_[c[1].wire] = c[0].wire;
      }
    }
  }
}

Term NormalCircuit::term_of(Wire original) const {
  Wire wire = original;
  while (parents_[wire] != wire) wire = parents_[wire] = parents_[parents_[wire]];
  const std::uint32_t place = constant_places_[wire];
  return place == kNone ? Term{wire, Fr::one()} : Term{0, constants_[place]};
}

void NormalCircuit::read_row(const circom::ConstraintSystem& original, std::size_t row,
                             Sides& sides) const {
  const std::array given{original.a.row(row), original.b.row(row), original.c.row(row)};
  for (std::size_t side = 0; side < 3; ++side) {
    sides[side].clear();
    for (const Term& term : given[side]) {
      const Term same = term_of(term.wire);
      sides[side].push_back(
          {same.wire, same.wire == 0 ? same.coefficient * term.coefficient : term.coefficient});
    }
    tidy(sides[side]);
  }
  auto& [a, b, c] = sides;
  if (without_constant(b).empty()) std::swap(a, b);
  if (!without_constant(a).empty()) return;
  if (!a.empty()) c = plus(c, -a[0].coefficient, b);
  a.clear();
  b.clear();
}

void NormalCircuit::add_row(Terms a, Terms b, Terms c) {
  system_.a.append_row(a);
  system_.b.append_row(b);
  system_.c.append_row(c);
}

void NormalCircuit::assign_roles(const circom::ConstraintSystem& original) {
  roles_.resize(wire_count());
  for (Wire given = 1; given < original.wire_count; ++given) {
    const Wire wire = term_of(given).wire;
    if (given <= original.public_count()) roles_[wire] |= kPublic;
    if (given <= original.public_output_count) {
      roles_[wire] |= kOutput;
      outputs_.push_back(wire);
    } else if (is_input_wire(original, given) && wire != 0) {
      if (!is_input(wire)) inputs_.push_back(wire);
      roles_[wire] |= is_input(wire) ? kTwoInputs : kInput;
    }
  }
  for (Row row = 0; row < row_count(); ++row) {
    if (makes_bit(row)) roles_[wires_of(row)[0]] |= kHasBitRow;
  }
}

FieldInterval NormalCircuit::range_of(Terms terms) const {
  FieldInterval sum = FieldInterval::point({});
  for (const Term& term : terms) {
    sum = sum + term.coefficient * ranges_[term.wire];
    if (!sum.is_known()) break;
  }
  return sum;
}

bool NormalCircuit::makes_bit(Row index) const {
  return wires_of(index).size() == 1 && !row(index).is_linear() &&
         range(wires_of(index)[0]).is_bit();
}

Wire NormalCircuit::original_of(Wire wire) const {
  return wire < parents_.size() ? wire : added_[wire - parents_.size()].back().wire;
}

base::SecretVector<Fr> NormalCircuit::values_of(const circom::Witness& witness) const {
  base::SecretVector<Fr> result(wire_count());
  const std::span<Fr> values = result.reveal_mutable();
  std::ranges::transform(witness.reveal(), values.begin(), &Fr::from_standard);
  for (std::size_t i = 0; i < added_.size(); ++i)
    values[parents_.size() + i] = evaluate(added_[i], values);
  return result;
}

circom::Witness NormalCircuit::witness_of(std::span<const Fr> values) const {
  circom::Witness witness(parents_.size());
  for (Wire wire = 0; wire < parents_.size(); ++wire) {
    const Term same = term_of(wire);
    witness.reveal_mutable()[wire] = (same.coefficient * values[same.wire]).to_standard();
  }
  return witness;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
