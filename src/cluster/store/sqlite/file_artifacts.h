#pragma once

#include <filesystem>
#include <memory>

#include "cluster/store/artifact_store.h"

namespace zkp::cluster::store {

// Opens an ArtifactStore that keeps its files in a folder, named by their digests. It creates a
// missing folder, and removes interrupted uploads.
// REQUIRES: no other process uses the folder.
[[nodiscard]] base::Result<std::unique_ptr<ArtifactStore>> open_file_artifacts(
    const std::filesystem::path& folder);

}  // namespace zkp::cluster::store
