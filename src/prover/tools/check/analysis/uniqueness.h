#pragma once

#include "prover/tools/check/analysis/circuit.h"
#include "prover/tools/check/analysis/effort.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// The constraints that check a hint come within a few products of it. A hash has dozens in a row.
inline constexpr unsigned kMinDepthOfLongCalculation = 16;

// A wire at which the proof has stopped. The analysis goes on as if the wire were determined, so
// that the wires which merely depend on it get no doubt of their own.
struct Doubt {
  enum class Kind : std::uint8_t {
    free,      // No rule applies to it.
    digits,    // It is the heaviest digit of a number whose digits overlap, or pass r.
    root,      // It is a root of a quadratic equation.
    quotient,  // Its divisor may be 0.
    stand_in,  // It is an output that may have taken the place of a private input.
  };
  Kind kind;
  Wire wire;
  Row row = kNone;          // The row in which the proof has stopped, if there is one.
  bool is_formula = false;  // It is a Formula that does not follow from its sources.
};

// A wire that the witness program calculates from other wires, with sums and products only. A
// constraint could do the same, so the wire should be determined as soon as its sources are.
struct Formula {
  Wire wire;
  std::vector<Wire> sources;
};

// What the inputs determine, and how the wires follow from each other.
struct Uniqueness {
  std::vector<Wire> order;       // Each wire comes after those from which it follows.
  std::vector<Row> reasons;      // The row from which each wire follows, or kNone.
  std::vector<Wire> eliminated;  // The wires that follow only from several rows together.
  std::vector<Wire> stand_ins;   // The argument of prove_unique().
  std::vector<Doubt> doubts;
  // For each wire, a doubt on which it depends, or kProved, or kNone if the time ran out before it.
  std::vector<std::uint32_t> causes;
  static constexpr std::uint32_t kProved = kNone - 1;

  [[nodiscard]] bool is_proved(Wire wire) const { return causes[wire] == kProved; }
};

// `stand_ins` are outputs that the compiler may have put in the place of private inputs. The
// formulas only help to choose the doubts. Each must come after those from which it is calculated.
Uniqueness prove_unique(const NormalCircuit& circuit, std::span<const Wire> stand_ins,
                        WorkMeter& effort, std::span<const Formula> formulas = {});

// Returns the result of a test for zero if the row is tested * inverse = 1 - result, and another is
// tested * result = 0. Otherwise returns kNone.
Wire result_of_zero_test(const NormalCircuit& circuit, Row row);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
