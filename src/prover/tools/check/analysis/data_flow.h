#pragma once

#include "prover/tools/check/analysis/uniqueness.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// Where the value of each wire goes, read from the order in which the proof has derived the wires.
class DataFlow {
 public:
  DataFlow(const NormalCircuit& circuit, const Uniqueness& uniqueness);

  // Returns whether a row only derives a wire, so that any values of its other wires satisfy it.
  [[nodiscard]] bool only_derives(Row row) const { return only_derives_[row]; }
  [[nodiscard]] bool reaches_output(Wire wire) const { return (marks_[wire] & kOutput) != 0; }
  [[nodiscard]] bool reaches_check(Wire wire) const { return (marks_[wire] & kCheck) != 0; }
  // Returns whether it soon reaches a fourth power, as in the rounds of Poseidon and MiMC.
  [[nodiscard]] bool is_hashed(Wire wire) const { return hash_distances_[wire] < kFar; }
  // Returns whether it is the result of a comparison, or a bit that is computed from such results.
  [[nodiscard]] bool is_verdict(Wire wire) const { return (marks_[wire] & kVerdict) != 0; }
  // Returns whether a row has it that does not belong to its own calculation.
  [[nodiscard]] bool is_used(Wire wire) const { return (marks_[wire] & kUsed) != 0; }
  // Returns whether it ends a long chain of products that reach neither a check nor an output.
  [[nodiscard]] bool ends_unused_calculation(Wire wire) const {
    return unused_depths_[wire] >= kMinDepthOfLongCalculation;
  }

 private:
  enum Mark : std::uint8_t { kOutput = 1, kCheck = 2, kVerdict = 4, kUsed = 8 };
  static constexpr std::uint8_t kFar = 4;

  void classify_rows(const NormalCircuit& circuit, const Uniqueness& uniqueness);
  void mark_verdicts(const NormalCircuit& circuit, const Uniqueness& uniqueness);
  void measure_unused_chains(const NormalCircuit& circuit, const Uniqueness& uniqueness);

  std::vector<bool> only_derives_;
  std::vector<std::uint8_t> marks_, hash_distances_, unused_depths_;
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
