#pragma once

#include <span>
#include <string>

namespace zkp::project {

// Returns a module with the types of a circuit's inputs and public signals, and a function that
// gives the signals of a proof their names. REQUIRES: the names are those that circom has written.
std::string typescript_for(const std::string& circuit, std::span<const std::string> inputs,
                           std::span<const std::string> public_signals);

}  // namespace zkp::project
