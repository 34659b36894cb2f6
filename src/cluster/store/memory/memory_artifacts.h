#pragma once

#include <memory>

#include "cluster/store/artifact_store.h"

namespace zkp::cluster::store {

// Returns an ArtifactStore for tests, which keeps its files in memory. Its first `failing_uploads`
// calls of begin() fail, as if the database were unreachable.
[[nodiscard]] std::unique_ptr<ArtifactStore> make_memory_artifacts(int failing_uploads = 0);

// Stores a test's file, and returns its digest. REQUIRES: the store does not fail.
std::string store_file(ArtifactStore& artifacts, base::ByteView file);

}  // namespace zkp::cluster::store
