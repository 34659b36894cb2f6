#include "prover/tools/check/analysis/agenda.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

Agenda::Agenda(const NormalCircuit& circuit)
    : circuit_(circuit),
      order_{0},
      places_(circuit.wire_count(), kNone),
      open_counts_(circuit.row_count()),
      waits_(circuit.row_count()) {
  places_[0] = 0;
  for (Row row = 0; row < circuit.row_count(); ++row) {
    open_counts_[row] = static_cast<std::uint32_t>(circuit.wires_of(row).size());
    add(row, open_counts_[row] <= 1 ? kOneOpenWire : kSeveralOpenWires);
  }
}

Combination Agenda::open_part(Terms terms) const {
  Combination open;
  for (const Term& term : terms) {
    if (!is_settled(term.wire)) open.push_back(term);
  }
  return open;
}

Wire Agenda::open_wire(Row row) const {
  for (const Wire wire : circuit_.wires_of(row)) {
    if (!is_settled(wire)) return wire;
  }
  return kNone;
}

void Agenda::settle(Wire wire, Row reason) {
  places_[wire] = static_cast<std::uint32_t>(order_.size());
  order_.push_back(wire);
  ++version_;
  for (const Row row : circuit_.rows_of(wire)) {
    const std::uint32_t open = --open_counts_[row];
    if (open > 0 || row != reason) add(row, open <= 1 ? kOneOpenWire : kSeveralOpenWires);
  }
}

void Agenda::reopen_after(std::size_t count) {
  for (; order_.size() > count; order_.pop_back()) {
    places_[order_.back()] = kNone;
    for (const Row row : circuit_.rows_of(order_.back())) ++open_counts_[row];
  }
  while (next()) {
  }
}

void Agenda::add(Row row, Tier tier) {
  const auto bit = static_cast<std::uint8_t>(1 << tier);
  if ((waits_[row] & bit) != 0) return;
  waits_[row] |= bit;
  queues_[tier].push_back(row);
}

std::optional<Agenda::Entry> Agenda::next() {
  for (const Tier tier : {kOneOpenWire, kSeveralOpenWires, kWithNeighbours}) {
    if (queues_[tier].empty()) continue;
    const Row row = queues_[tier].front();
    queues_[tier].pop_front();
    waits_[row] &= static_cast<std::uint8_t>(~(1 << tier));
    return Entry{row, tier};
  }
  return std::nullopt;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
