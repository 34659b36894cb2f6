#pragma once

#include <map>

#include "ceremony/public_files.h"

// The public files that a ceremony starts from. They can be had again, so they have no spare copies.
namespace zkp::ceremony {

// Returns their digests by their names.
std::map<std::string, FileDigest> starting_files(const Beginning& beginning);

// Returns data_loss, with a message that says how to get the file again.
base::Error damaged_starting_file(const std::filesystem::path& path);

}  // namespace zkp::ceremony
