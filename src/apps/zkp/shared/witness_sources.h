#pragma once

#include "apps/zkp/shared/files.h"
#include "prover/tools/witness_tools.h"

// Finds a circuit's symbols and source files, with which a wrong witness is explained.
namespace zkp::apps {

// Returns the path of a witness program's .sym file, which is beside the program or beside circom's
// folder NAME_js that contains the program. If neither exists, returns the path beside the program.
std::string find_sym_file(const std::string& wasm);

// The user's optional hints about where the .circom files are.
struct SourceArguments {
  std::string main_file;
  std::vector<std::string> libraries;  // Each is a folder, as for circom's option -l.
};

void declare_sources(CLI::App& command, SourceArguments& arguments);
// Fails if the user has named a file that cannot be read, and warns of a missing folder.
base::Status check_sources(const SourceArguments& arguments);

// Returns a function that looks for the circuit's .circom files. The main file has the name of one
// of circom's `outputs`. It is in one of their folders or the working folder, above these, or in a
// subfolder such as `circuits`. The other files are found through its includes.
prover::tools::FindSources source_finder(SourceArguments arguments,
                                         std::vector<std::string> outputs);

}  // namespace zkp::apps
