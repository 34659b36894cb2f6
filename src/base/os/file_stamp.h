#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace zkp::base {

// A text that changes if one of the files is written or replaced.
std::string stamp_of(const std::vector<std::filesystem::path>& files);

}  // namespace zkp::base
