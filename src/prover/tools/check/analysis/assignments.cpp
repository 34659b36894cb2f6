#include "prover/tools/check/analysis/assignments.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

Assignments::Assignments(const NormalCircuit& circuit)
    : circuit_(circuit), targets_(circuit.row_count(), kNone), claims_(circuit.wire_count()) {
  constexpr std::size_t kMaxWiresOfAmbiguousRow = 64;
  std::vector<Row> waiting, ambiguous;
  for (Row row = 0; row < circuit.row_count(); ++row) {
    const std::vector<Wire> wires = candidates(row);
    if (wires.size() == 1) claim(row, wires[0]);
    if (wires.size() > 1) ambiguous.push_back(row);
  }
  for (waiting = ambiguous; !waiting.empty();) {
    const Row row = waiting.back();
    waiting.pop_back();
    if (targets_[row] != kNone || circuit.wires_of(row).size() > kMaxWiresOfAmbiguousRow) continue;
    const std::vector<Wire> wires = candidates(row, true);
    if (wires.size() != 1) continue;
    claim(row, wires[0]);
    waiting.insert(waiting.end(), circuit.some_rows_of(wires[0]).begin(),
                   circuit.some_rows_of(wires[0]).end());
  }
  for (const Row row : ambiguous) {
    if (targets_[row] != kNone) continue;
    if (const auto wires = candidates(row, true); !wires.empty()) claim(row, wires.back());
  }
  for (Wire wire = 0; wire < circuit.wire_count(); ++wire)
    is_sure_.push_back(is_assigned(wire) && has_sure_assignment(wire));
}

std::vector<Wire> Assignments::candidates(Row index, bool only_unclaimed) const {
  const auto [a, b, c] = circuit_.row(index);
  std::vector<Wire> wires;
  for (const auto& [wire, coefficient] : without_constant(c)) {
    if (coefficient == -Fr::one() && !circuit_.is_input(wire) && !circuit_.has_bit_row(wire) &&
        !has_wire(a, wire) && !has_wire(b, wire) && !(only_unclaimed && is_assigned(wire)))
      wires.push_back(wire);
  }
  return wires;
}

bool Assignments::has_sure_assignment(Wire wire) const {
  const auto is_hint = [&](const Term& term) {
    return term.wire != 0 && !is_assigned(term.wire) && !circuit_.is_input(term.wire) &&
           !circuit_.has_bit_row(term.wire);
  };
  return std::ranges::any_of(circuit_.some_rows_of(wire), [&](Row index) {
    const RowTerms row = circuit_.row(index);
    const auto is_only_hint = [&](Terms factor) {
      return factor.size() == 1 && is_hint(factor[0]);
    };
    return targets_[index] == wire && !is_only_hint(row.a) && !is_only_hint(row.b);
  });
}

void Assignments::claim(Row row, Wire wire) {
  targets_[row] = wire;
  claims_[wire] = claims_[wire] == 0 ? 1 : 2;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
