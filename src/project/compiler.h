#pragma once

#include "project/build_folder.h"
#include "project/sources.h"

namespace zkp::project {

// The circom that a project uses: the program in the variable ZKP_CIRCOM, or else the npm package
// circom2 of the project, or else circom or circom2 in the PATH.
struct Compiler {
  // Fails with not_found if there is none, and with failed_precondition if it is too old.
  static base::Result<Compiler> find(const std::filesystem::path& root, BuildFolder& folder,
                                     const std::stop_token& stop);

  struct Outcome {
    bool has_compiled;
    std::string messages;  // Its errors and warnings.
  };
  // Writes the circuit's .r1cs, .sym and .wasm, or leaves the old ones if circom fails.
  base::Result<Outcome> compile(const ProjectCircuit& circuit, const CircuitSources& sources,
                                BuildFolder& folder, const std::stop_token& stop) const;

  std::vector<std::string> command;
  CircuitSources::Links links;
  std::string digest;   // It changes with the program's file.
  std::string version;  // Such as "2.2.3", which is the same for a native program and the package.
};

}  // namespace zkp::project
