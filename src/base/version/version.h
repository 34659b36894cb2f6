#pragma once

#include <string>

namespace zkp::base {

// Returns the version of all programs, such as 0.1.0.
std::string version();

// Returns what --version prints: the program, its version and the commit that it was built from.
std::string version_line(const std::string& program);

}  // namespace zkp::base
