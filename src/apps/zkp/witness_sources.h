#pragma once

#include <string>
#include <vector>

#include "prover/tools/witness_tools.h"

namespace zkp::apps {

// The user's optional hints about where the .circom files are.
struct SourceArguments {
  std::string main_file;
  std::vector<std::string> libraries;  // These are folders, like those of circom's -l.
};

// Returns a function that looks for the circuit's .circom files. The main file has the name of one
// of circom's `outputs`. It is in one of their folders or the working folder, above these, or in a
// subfolder such as `circuits`. The other files are found through its includes.
prover::FindSources source_finder(SourceArguments arguments, std::vector<std::string> outputs);

}  // namespace zkp::apps
