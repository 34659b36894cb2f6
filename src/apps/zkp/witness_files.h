#pragma once

#include <string>

#include "cli/command/command.h"
#include "files/user_file.h"
#include "prover/circuit/constraint_system.h"
#include "prover/witness/circom/inputs.h"

namespace zkp::apps {

struct WitnessFiles {
  std::string wasm = "circuit.wasm";  // circom's witness program
  std::string input = "input.json";   // its inputs, JSON
};

// Warnings go to standard error. `path` is for errors.
base::Result<prover::witness::Inputs> read_input_file(const files::UserFile& file,
                                                      const std::string& path);

// Compiles the program and runs it on the inputs. The output of the
// circuit's log() goes to standard error.
base::Result<prover::circuit::Witness> calculate_witness(const WitnessFiles& files,
                                                         const Environment& environment);

}  // namespace zkp::apps
