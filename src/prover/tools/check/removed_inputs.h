#pragma once

#include "base/function_ref.h"
#include "prover/tools/check/given_inputs.h"

// circom drops a private input that is in no constraint, but also one that it has replaced with other
// signals, and its files do not say which. Two witnesses that differ in those signals prove nothing.
namespace zkp::prover::tools::check::inline ZKP_CURVE {

// How far circom seems to have simplified a system, to judge by the linear constraints that are left.
enum class Simplification : std::uint8_t {
  equalities,  // --O0 or --O1: Many are left.
  unclear,     // Few are left, as with --O2round, or in a circuit that has few.
  linear,      // --O2: None is left, and a large part of the signals is gone.
};
Simplification simplification_of(const circom::ConstraintSystem& system);

// circom 2 numbers signals like wires, with outputs and inputs first. circom 0.5 numbers them as they are declared.
bool has_labels_in_order(const circom::ConstraintSystem& system);

class RemovedInputs {
 public:
  // In a file of another compiler, an input that seems to be removed may only have a later label.
  // REQUIRES: the system outlives this object.
  RemovedInputs(const circom::ConstraintSystem& system, bool is_from_circom_2);

  [[nodiscard]] std::span<const std::uint64_t> labels() const { return labels_; }
  // Returns whether any wire may stand for an input. Otherwise only the outputs of stand_ins() may.
  [[nodiscard]] bool may_be_anywhere() const;
  [[nodiscard]] bool may_be_in_sums() const {
    return simplification_ != Simplification::equalities;
  }
  [[nodiscard]] bool are_surely_removed() const { return is_from_circom_2_; }
  [[nodiscard]] std::span<const Wire> stand_ins() const { return stand_ins_; }

  // Drops the outputs that the program's results show to be something else. `run_again` takes a seed.
  void rule_out_stand_ins(std::span<const ProgramRun> runs,
                          base::FunctionRef<base::Result<ProgramRun>(unsigned)> run_again,
                          WorkMeter& effort);

 private:
  void rule_out_copies(const ProgramRun& run);

  const circom::ConstraintSystem& system_;
  bool is_from_circom_2_;
  Simplification simplification_;
  std::vector<std::uint64_t> labels_;
  std::vector<Wire> stand_ins_;
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
