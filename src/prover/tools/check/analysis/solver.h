#pragma once

#include "prover/tools/check/analysis/linear.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// A partial witness. It derives the values that follow from those that are set, and can take them back.
class PartialWitness {
 public:
  // Begins with the constants of the circuit. Solving several rows together is costly, and is only
  // tried around the wires `eliminated`. REQUIRES: the circuit and the effort outlive the solver.
  PartialWitness(const NormalCircuit& circuit, std::span<const Wire> eliminated, WorkMeter& effort);

  [[nodiscard]] bool is_set(Wire wire) const { return agenda_.is_settled(wire); }
  [[nodiscard]] std::span<const Fr> values() const { return values_.reveal(); }

  // Returns the second open wire of a row that has two, or kNone.
  [[nodiscard]] Wire other_open_wire(Row row, Wire first) const;

  // Returns false if the value is impossible. A value is `marked` if its effects should be measured.
  bool set(Wire wire, const Fr& value, bool is_marked = false);
  // Returns false if a constraint is violated, or the time or the attempt's work is used up. undo() must follow then.
  bool propagate();
  [[nodiscard]] bool is_exhausted() const {
    return effort_.is_over() || effort_.spent() > work_limit_;
  }
  // Returns the number of products between a marked value and the last violated constraint.
  [[nodiscard]] unsigned conflict_depth() const { return conflict_depth_; }

  [[nodiscard]] std::size_t checkpoint() const { return agenda_.order().size(); }
  void undo(std::size_t checkpoint) { agenda_.reopen_after(checkpoint); }
  // Goes back to the constants, and ends the effects of the next three functions.
  void restart();
  // Allows a multiple of the work that a witness usually takes.
  void limit_work() { work_limit_ = effort_.spent() + work_of_attempt_; }
  // Adds the constraint sum = 0. REQUIRES: the row has all wires of the sum.
  void require_zero(Row row, Combination sum);
  // Makes the solver pass over violated constraints.
  void set_tolerant(bool is_tolerant) { is_tolerant_ = is_tolerant; }

  // Follows an open wire through the rows nearby as an unknown. If that leads to an equation of
  // degree 1 or 2, returns its roots, which are all values that the wire can have.
  [[nodiscard]] std::optional<std::vector<Fr>> possible_values(Wire wire) const;

 private:
  // A combination with the values put in: known + slope * the only open wire.
  struct Line {
    Fr known, slope;
  };
  [[nodiscard]] Line line_of(Terms terms) const;
  [[nodiscard]] Combination with_values(Terms terms) const;
  [[nodiscard]] Combination linearize(Row row) const;
  [[nodiscard]] std::uint8_t depth_in(Row row) const;
  bool assign(Wire wire, const Fr& value, std::uint8_t depth, Row solved_row);
  bool assign_all(Terms values, Row row);
  bool solve_for_one(Row row);
  bool solve_sum(Terms sum, Row row);
  bool look_at(Agenda::Entry entry);

  const NormalCircuit& circuit_;
  WorkMeter& effort_;
  Agenda agenda_;
  LocalElimination elimination_;
  std::vector<bool> needs_neighbours_;  // For each row.
  base::SecretVector<Fr> values_;
  std::vector<std::uint8_t> depths_;  // 0 for a wire that depends on no marked value.
  std::size_t constant_count_ = 0;
  std::uint64_t work_of_attempt_ = 0, work_limit_ = UINT64_MAX;
  Row goal_row_ = kNone;
  Combination goal_;
  bool is_tolerant_ = true;
  unsigned conflict_depth_ = 0;
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
