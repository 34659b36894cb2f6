#pragma once

#include "apps/zkp/commands.h"

namespace zkp::apps {

// Declares the commands of a zkp that works only with files: that for WebAssembly, macOS or Windows.
// Each other command says that it needs Linux.
void add_only_commands_for_files(CLI::App& app, cli::Chosen& chosen);

}  // namespace zkp::apps
