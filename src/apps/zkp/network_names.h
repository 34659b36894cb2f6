#pragma once

#include <string>
#include <vector>

#include "cli/command/completion.h"

namespace zkp::apps {

// The type names of options and arguments whose values are names in the network.
inline constexpr const char* kCircuitType = "CIRCUIT";
inline constexpr const char* kTaskType = "TASK";

// Such names, for the completion of command lines. Asks the network that `words` or the environment name.
// Empty if it does not answer within 2 s.
std::vector<Candidate> names_in_network(const std::string& type, std::vector<std::string> words);

}  // namespace zkp::apps
