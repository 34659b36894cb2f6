#pragma once

#include "prover/tools/check/analysis/circuit.h"
#include "prover/tools/check/analysis/effort.h"
#include "prover/tools/circuit_report.h"
#include "prover/tools/explain/trace.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

struct FailedRun {
  std::string message;  // It has no values.
  std::optional<FailedLine> place;
};

// What the witness program makes of one set of inputs.
struct ProgramRun {
  std::string file;
  std::optional<circom::Witness> witness;  // It is empty if the program refuses the inputs.
  // The value of each input in the order of the labels. It is empty if the program does not tell them.
  base::SecretVector<math::Uint256> values;
  FailedRun refusal = {};
};

// Runs the program on the user's inputs, as far as the time allows. Fails if the program is of another
// circuit, or if inputs have wrong names or sizes.
base::Result<std::vector<ProgramRun>> run_program(const CheckedCircuit& files,
                                                  const circom::ConstraintSystem& system,
                                                  WorkMeter& effort, const Job& job);

// Runs the program on seeded random inputs. Fails like the program.
// REQUIRES: the symbols and the program fit the system.
base::Result<ProgramRun> run_on_random_inputs(const engine::WitnessProgram& program,
                                              const circom::ConstraintSystem& system,
                                              std::span<const circom::Symbol> symbols,
                                              unsigned seed, WorkMeter& effort, const Job& job);

// Records how the program calculates its signals. The inputs need not be valid for that.
// REQUIRES: there is a program, and it fits the system, as do the symbols.
std::optional<explain::TracedRun> trace_polynomials(const CheckedCircuit& files,
                                                    const circom::ConstraintSystem& system,
                                                    std::span<const circom::Symbol> symbols,
                                                    WorkMeter& effort, const Job& job);

// Returns the assertion that fails for the inputs with these values, in the order of their labels.
// REQUIRES: the symbols and the program fit the system.
std::optional<FailedRun> refusal_of_program(const engine::WitnessProgram& program,
                                            const circom::ConstraintSystem& system,
                                            std::span<const circom::Symbol> symbols,
                                            const circom::Witness& values, WorkMeter& effort,
                                            const Job& job);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
