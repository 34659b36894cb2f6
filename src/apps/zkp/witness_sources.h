#pragma once

#include <string>
#include <vector>

#include "prover/explain/explanation.h"
#include "prover/explain/names.h"

namespace zkp::apps {

// What the user tells about the .circom files. All of it is optional.
struct SourceArguments {
  std::string main_file;
  std::vector<std::string> libraries;  // These are folders, like those of circom's -l.
};

// Looks for the circuit's .circom files, and adds their lines to the explanation. The main file has
// the name of one of circom's `outputs`, and is in one of their folders or the working folder, above
// these, or in a subfolder such as `circuits`. The others are found by their includes.
void add_sources(prover::explain::Explanation& explanation, prover::explain::Symbols symbols,
                 const SourceArguments& arguments, const std::vector<std::string>& outputs);

}  // namespace zkp::apps
