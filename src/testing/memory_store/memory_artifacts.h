#pragma once

#include <memory>

#include "network/store/artifact_store.h"

namespace zkp::network::store {

// Keeps artifacts in memory. For tests.
[[nodiscard]] std::unique_ptr<ArtifactStore> make_memory_artifacts();

}  // namespace zkp::network::store
