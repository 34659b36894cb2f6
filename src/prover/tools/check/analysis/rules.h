#pragma once

#include "prover/tools/check/analysis/linear.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// The rules that prove wires unique. Take any two witnesses that agree on the settled wires of the
// agenda. Each rule settles a wire only if they agree on that wire too.
class Rules {
 public:
  // REQUIRES: the arguments outlive this object.
  Rules(const NormalCircuit& circuit, Agenda& agenda, WorkMeter& effort);

  // Applies the rules until none settles a further wire, or the time is over.
  void propagate();
  // Gives up solving several rows together, which is by far the costliest rule.
  void stop_eliminating() { eliminates_ = false; }
  // Returns the row that has settled the wire, or kNone.
  [[nodiscard]] Row reason_of(Wire wire) const { return reasons_[wire]; }
  // Returns the rows in which the rules have got nowhere, although they have a settled wire and are
  // linear in the open wires, or have only one. The list only grows, and can have repetitions.
  [[nodiscard]] std::span<const Row> stuck_rows() const { return stuck_rows_; }
  // Returns the wires that only several rows together have determined.
  [[nodiscard]] std::span<const Wire> eliminated() const { return eliminated_; }

 private:
  void settle(Wire wire, Row reason);
  [[nodiscard]] Combination linear_part(Row row) const;
  [[nodiscard]] bool determines_only_open_wire(Row row, Wire wire) const;
  [[nodiscard]] bool has_one_root(const RowTerms& row, Wire wire) const;
  [[nodiscard]] std::optional<Combination> divisor_with_settled_rest(Row row, Wire wire) const;
  [[nodiscard]] bool has_one_selected(Terms open) const;
  [[nodiscard]] bool is_division(const RowTerms& row) const;
  [[nodiscard]] bool is_positive(Terms difference, Wire wire) const;
  void read_digits(Row row, Terms open);
  void look_at_several(Row row);
  void look_around(Row row);

  const NormalCircuit& circuit_;
  Agenda& agenda_;
  WorkMeter& effort_;
  LocalElimination elimination_;
  std::vector<Row> reasons_, stuck_rows_;
  std::vector<Wire> eliminated_;
  bool eliminates_ = true;
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
