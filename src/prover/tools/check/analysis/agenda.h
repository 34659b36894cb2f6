#pragma once

#include <deque>

#include "prover/tools/check/analysis/circuit.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// The wires that are settled, in their order, and the rows that are worth another look because of
// them. For a proof, a settled wire is one that the inputs determine. For a search, it has a value.
class Agenda {
 public:
  // Each row is looked at by the cheap rules first. The costly ones get it when those have no work.
  enum Tier : std::uint8_t { kOneOpenWire, kSeveralOpenWires, kWithNeighbours, kTierCount };
  struct Entry {
    Row row;
    Tier tier;
  };

  // Only wire 0 is settled, and all rows wait. REQUIRES: the circuit outlives the agenda.
  explicit Agenda(const NormalCircuit& circuit);

  [[nodiscard]] bool is_settled(Wire wire) const { return places_[wire] != kNone; }
  [[nodiscard]] bool is_settled(Terms terms) const {
    return std::ranges::all_of(terms, [&](const Term& term) { return is_settled(term.wire); });
  }
  [[nodiscard]] Combination open_part(Terms terms) const;
  [[nodiscard]] std::uint32_t open_count(Row row) const { return open_counts_[row]; }
  // Returns the first wire of the row that is not settled, or kNone.
  [[nodiscard]] Wire open_wire(Row row) const;
  [[nodiscard]] std::span<const Wire> order() const { return order_; }
  // Returns the wire's place in order(), or kNone.
  [[nodiscard]] std::uint32_t place_of(Wire wire) const { return places_[wire]; }

  // Returns a number that changes whenever a wire is settled.
  [[nodiscard]] std::uint32_t version() const { return version_; }

  // REQUIRES: the wire is open. The row `reason` gets no further look if it has no open wire left.
  void settle(Wire wire, Row reason = kNone);
  // Opens all wires but the first `count`, and drops the rows that wait.
  void reopen_after(std::size_t count);
  void add(Row row, Tier tier);
  std::optional<Entry> next();

 private:
  const NormalCircuit& circuit_;
  std::uint32_t version_ = 1;
  std::vector<Wire> order_;
  std::vector<std::uint32_t> places_, open_counts_;
  std::array<std::deque<Row>, kTierCount> queues_;
  std::vector<std::uint8_t> waits_;  // Each row has a bit for each queue in which it is.
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
