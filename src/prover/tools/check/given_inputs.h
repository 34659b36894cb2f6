#pragma once

#include "prover/tools/check/analysis/circuit.h"
#include "prover/tools/circuit_report.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// What the witness program makes of the inputs in one file.
struct ProgramRun {
  std::string file;
  std::optional<circom::Witness> witness;  // It is empty if the program refuses the inputs.
  // The value of each input in the order of the labels. It is empty if the program does not tell them.
  base::SecretVector<math::Uint256> values;
};

// Fails if the program is of another circuit, or if inputs have wrong names or sizes.
base::Result<std::vector<ProgramRun>> run_program(const CheckedCircuit& files,
                                                  const circom::ConstraintSystem& system,
                                                  const Job& job);

// What circom's simplification has left of the private inputs. It drops an input that is in no
// constraint, but also one that it has replaced with other signals, and the files do not say which.
struct RemovedInputs {
  RemovedInputs(const circom::ConstraintSystem& system, std::span<const ProgramRun> runs);
  // Runs the program of a small circuit on random inputs. An output that is no linear function of the
  // other outputs and the inputs cannot stand for an input.
  void rule_out_stand_ins(const engine::WitnessProgram& program,
                          const circom::ConstraintSystem& system,
                          std::span<const circom::Symbol> symbols, const Job& job);

  std::vector<std::uint64_t> labels;
  bool may_be_optimised;  // Whether the file looks like a result of --O2.
  // Whether any wire may stand for an input, so that two witnesses need not have the same inputs.
  bool may_be_anywhere;
  std::vector<Wire> stand_ins;  // Otherwise, only these outputs may.
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
