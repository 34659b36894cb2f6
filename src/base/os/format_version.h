#pragma once

#include <cstdint>
#include <filesystem>
#include <string_view>

#include "base/result.h"

// The versions of what is stored (docs/decisions/0007).
namespace zkp::base {

// failed_precondition: "WHAT has format 3, and this program knows formats up to 2. ..."
Error unknown_format(std::string_view what, std::uint64_t found, std::uint64_t newest);

// Checks the number in the file CONTENTS.format of a folder, before anything else is read or removed
// there. If the folder or the file is missing, makes it: releases 1 and 2 wrote no such file.
// failed_precondition if the format is newer than `newest`, or if the file has no number.
Status claim_folder_format(const std::filesystem::path& folder, std::string_view contents,
                           std::uint64_t newest);

}  // namespace zkp::base
