#pragma once

namespace zkp::apps {

// Runs a zkp that works only with files: that for WebAssembly, macOS or Windows. Each other command
// says that it needs Linux. Returns the exit status. `out_of_memory` is the message for that error.
int run_commands_for_files(int argc, char** argv, const char* out_of_memory);

}  // namespace zkp::apps
