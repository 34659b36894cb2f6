#pragma once

#include <filesystem>
#include <stop_token>
#include <string>
#include <vector>

#include "base/result.h"

namespace zkp::project {

// A run of another program. No shell reads its words.
struct ChildProcess {
  std::vector<std::string> words;        // The first is the absolute path of the program.
  std::filesystem::path folder;          // Its working folder.
  std::filesystem::path output, errors;  // New files for these two streams.
};

// Returns the exit status, which is not 0 if a signal has ended the program. A stop request kills it.
// Fails with unavailable if the program cannot be started.
base::Result<int> run_child(const ChildProcess& child, const std::stop_token& stop);

}  // namespace zkp::project
