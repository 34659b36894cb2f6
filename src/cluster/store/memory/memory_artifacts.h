#pragma once

#include <memory>

#include "cluster/store/artifact_store.h"

namespace zkp::cluster::store {

// Returns an ArtifactStore for tests, which keeps its files in memory.
[[nodiscard]] std::unique_ptr<ArtifactStore> make_memory_artifacts();

}  // namespace zkp::cluster::store
