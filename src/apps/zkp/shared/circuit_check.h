#pragma once

#include "apps/zkp/shared/curve_tools.h"

// Runs the checker of circuits on a user's files, for `r1cs check` and the commands that include it.
namespace zkp::apps {

struct FilesToCheck {
  std::string r1cs;
  // If these are empty, the files are looked for where circom puts them.
  std::string sym = {}, wasm = {};
  std::vector<std::string> inputs = {};
  std::vector<std::string> examples =
      {};  // Further inputs, as JSON. Those without a witness are left out.
  bool reduce_inputs = false;
  std::string accepted = {};  // The file with accepted findings, if there is one.
  tools::check::SearchLimits options = {};
};

// Returns the path of the witness program where circom puts it, or beside the .r1cs, or else an empty text.
std::string find_wasm_file(const std::string& r1cs);
// circom writes the .wasm last, but a checkout or a copy can write it a moment earlier.
bool is_clearly_older(const std::string& path, const std::string& other);

void add_accepted_option(CLI::App& command, std::string& path);

// Errors name the file. A file that was only found, and is of another circuit, is left out with a warning.
base::Result<tools::check::CircuitReport> check_circuit(const FilesToCheck& files,
                                                        base::ByteView r1cs,
                                                        const prover::Job& job);

// Adds the circuit's findings to an audit. A circuit above the checker's limits counts as not checked.
base::Status audit_circuit(const FilesToCheck& files, base::ByteView r1cs, const prover::Job& job,
                           tools::audit::Report& report);

// Prints what a short check finds. It is silent if the circuit is large, or cannot be checked.
void warn_of_circuit(const std::string& path, const R1csFile& r1cs,
                     const cli::Environment& environment);

}  // namespace zkp::apps
