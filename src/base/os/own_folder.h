#pragma once

#include <filesystem>

namespace zkp::base {

// Makes a folder for this user alone, unless it exists. Returns whether it is now a real folder that
// this user owns and can write, and no other user can. Windows and WebAssembly always return false.
bool make_own_folder(const std::filesystem::path& folder);

}  // namespace zkp::base
