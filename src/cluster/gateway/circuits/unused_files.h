#pragma once

#include <set>
#include <string>

#include "cluster/gateway/circuits/file_pins.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// Removes those of the project's former files that no circuit or running registration uses. If this
// fails, the leader removes them later. The call blocks.
base::Status remove_if_unused(store::Store& store, store::ArtifactStore& artifacts,
                              const FilePins& pins, const statement::ProjectId& project,
                              std::set<std::string> digests);

}  // namespace zkp::cluster::gateway
