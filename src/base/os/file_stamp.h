#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace zkp::base {

// Returns a text that changes whenever one of the files is written or replaced.
std::string stamp_of(const std::vector<std::filesystem::path>& files);

}  // namespace zkp::base
