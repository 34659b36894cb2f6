#pragma once

#include <filesystem>
#include <memory>

#include "cluster/store/format_1.h"

namespace zkp::cluster::store {

// Opens the work that remains from the conversion of an SQLite database of format 1.
// REQUIRES: this process has opened the folder with open_sqlite_store().
base::Result<std::unique_ptr<Unconverted>> open_sqlite_unconverted(
    const std::filesystem::path& folder);

}  // namespace zkp::cluster::store
