#pragma once

#include <filesystem>
#include <span>
#include <vector>

#include "base/result.h"

namespace zkp::project {

// Writes the files of a new project, and returns their paths. Fails with conflict, and writes nothing,
// if one exists with another content. So it completes what an interrupted call has begun.
base::Result<std::vector<std::filesystem::path>> write_starter(const std::filesystem::path& folder);

// Returns the texts in the folder `starter`, in the order of their names.
std::span<const char* const> starter_texts();

}  // namespace zkp::project
