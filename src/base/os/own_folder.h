#pragma once

#include <filesystem>

namespace zkp::base {

// Makes a folder for this user alone, unless it exists. Returns whether it is now a real folder that
// this user owns, and that no other user can write. Windows and WebAssembly always return false.
bool make_own_folder(const std::filesystem::path& folder);

// Returns whether this process can make files in such a folder.
bool can_write_to(const std::filesystem::path& own_folder);

}  // namespace zkp::base
