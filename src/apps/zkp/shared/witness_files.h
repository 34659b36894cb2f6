#pragma once

#include "apps/zkp/shared/files.h"
#include "prover/engine/prove.h"

// Reads witnesses, witness programs and their inputs from files.
namespace zkp::apps {

struct WitnessFiles {
  std::string wasm = "circuit.wasm";
  std::string input = "input.json";
  bool reduce_inputs = false;

  // Names the inputs in an error about a missing or unknown signal, and otherwise the program.
  [[nodiscard]] base::Error add_culprit(base::Error error) const;
};

// Declares --reduce-inputs and its variable, for a command that reads circom's input.json.
void add_reduce_inputs_option(CLI::App& command, bool& reduce_inputs);

// Works like Curve::read_witness(), and closes the file if that succeeds.
base::Result<prover::circom::Witness> read_witness_file(const prover::engine::Curve& curve,
                                                        UserFile& file, const std::string& path,
                                                        std::size_t public_count);

// Reads circom's input.json, and prints its warnings. Errors name `path`.
base::Result<prover::circom::Inputs> read_input_file(const prover::engine::Curve& curve,
                                                     const UserFile& file, const std::string& path,
                                                     bool reduce_inputs = false);

// Reads a witness program. A graph may come from the user's cache.
base::Result<std::unique_ptr<const prover::engine::WitnessProgram>> read_program(
    const UserFile& wasm);

struct ProgramAndInputs {
  UserFile wasm;
  std::unique_ptr<const prover::engine::WitnessProgram> program;
  prover::circom::Inputs inputs;
};
// Reads a witness program and its inputs. An error lists the missing inputs if `sym`, or else a
// .sym file near the program, has their names.
base::Result<ProgramAndInputs> read_witness_files(const WitnessFiles& files,
                                                  const UserFile* sym = nullptr);

// If the inputs have made the program fail, adds the command that explains why.
base::Error with_advice_to_debug(base::Error error, prover::engine::WitnessProgram::Mode mode);

// Returns a job with which the circuit's log() goes to standard error.
prover::Job logging_job(const cli::Environment& environment);

base::Result<prover::circom::Witness> calculate_witness(const ProgramAndInputs& read,
                                                        const WitnessFiles& files,
                                                        const cli::Environment& environment,
                                                        prover::Timing timing);

}  // namespace zkp::apps
