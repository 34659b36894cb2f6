#pragma once

#include <string>
#include <vector>

#include "cli/command/completion.h"

// Completes the names of circuits and tasks on a command line.
namespace zkp::apps {

// The type names of options and arguments whose values are names in the network.
inline constexpr const char* kCircuitType = "CIRCUIT";
inline constexpr const char* kTaskType = "TASK";

// Returns the names of this type for the completion of command lines. It asks the network that
// `words` or the environment specify, and returns nothing if no answer comes within 2 s.
std::vector<cli::Candidate> names_in_network(const std::string& type,
                                             std::vector<std::string> words);

}  // namespace zkp::apps
