#pragma once

#include <cstdio>
#include <string>

#include "apps/zkp/witness_sources.h"
#include "cli/command/command.h"

// The commands `wtns debug` and `wtns check --sym` share these functions.
namespace zkp::apps {

// Returns the path of the .sym file of a witness program. It is beside the program, or beside the
// folder NAME_js where circom writes it. If there is none, the result is the first of these.
std::string find_sym_file(const std::string& wasm);

void declare_sources(CLI::App& command, SourceArguments& arguments);
// Fails if the user has named a file that cannot be read, and warns of a missing folder.
base::Status check_sources(const SourceArguments& arguments);

// Prints the explanation, or puts it into the report of --json. Under the name `snarkjs`, it goes
// to standard error, because scripts read standard output.
void show_explanation(const prover::ExplanationTexts& explanation, std::FILE* stream);

}  // namespace zkp::apps
