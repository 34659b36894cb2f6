#pragma once

#include "base/function_ref.h"
#include "prover/tools/check/analysis/agenda.h"
#include "prover/tools/check/analysis/effort.h"

// Solves linear equations, for the proof of uniqueness and for the search alike.
namespace zkp::prover::tools::check::inline ZKP_CURVE {

// A sum of bounded wires, read as a number in a mixed radix. After scaling, it is
// offset + the sum of weight * digit, where each digit is between 0 and its spread.
class Radix {
 public:
  struct Digit {
    Wire wire;
    Capped weight, spread;
    bool is_mirrored;  // Whether the digit counts down from the high end of the wire's interval.
  };
  // Fails unless all wires are bounded. REQUIRES: the terms have no constant, and are not empty.
  static std::optional<Radix> of(const NormalCircuit& circuit, Terms terms);

  [[nodiscard]] std::span<const Digit> digits() const { return digits_; }  // The heaviest is first.
  // Returns whether the sum can reach r, so that two numbers are the same element of the field.
  [[nodiscard]] bool wraps() const { return total_ == Capped::cap(); }
  // Returns the number of heavy digits that the sum determines, since each outweighs all after it.
  [[nodiscard]] std::size_t leading_count() const;
  // Returns whether the sum determines the lightest digit, as a remainder modulo a power of two.
  [[nodiscard]] bool determines_last() const;
  // Returns the wires of the leading digits with their values, or nothing if there is no solution.
  [[nodiscard]] std::optional<Combination> decode(const NormalCircuit& circuit,
                                                  const Fr& sum) const;

 private:
  Radix(const NormalCircuit& circuit, Terms terms, const Fr& scale);

  Fr scale_, offset_;
  Capped total_;
  std::vector<Digit> digits_;
};

// Takes sums that are 0. Returns the wires that they determine, with their values, by Gaussian elimination.
Combination solve_together(std::vector<Combination> equations, WorkMeter& effort);

// Returns a row as a sum that is 0, if it is linear in the open wires. Otherwise the sum is empty.
using Linearize = base::FunctionRef<Combination(Row)>;

// Solves the linear rows around a row together. Returns the wires that they determine, with their
// values. Rows that have led to nothing are remembered until one of their wires is settled.
class LocalElimination {
 public:
  // REQUIRES: the arguments outlive this object.
  LocalElimination(const NormalCircuit& circuit, const Agenda& agenda, WorkMeter& effort)
      : circuit_(circuit), agenda_(agenda), effort_(effort), tried_at_(circuit.row_count()) {}

  Combination solve_around(Row first, const Linearize& linearize);
  // Returns the row's equation without the partial sums and products that only lead up to it, as in
  // a total that is added up one term at a time. The result is empty if the row has none of them.
  Combination without_partial_sums(Row first, const Linearize& linearize);

 private:
  std::vector<Combination> gather(Row first, const Linearize& linearize);

  const NormalCircuit& circuit_;
  const Agenda& agenda_;
  WorkMeter& effort_;
  std::vector<std::uint32_t> tried_at_;  // The version of the agenda when each row was last read.
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
