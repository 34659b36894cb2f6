#pragma once

#include <set>
#include <string>

#include "network/store/artifact_store.h"
#include "network/store/store.h"
#include "services/gateway/circuits/file_pins.h"

namespace zkp::services::gateway {

// Removes those of the project's former files that no circuit or running registration uses. If this
// fails, the leader removes them later. The call blocks.
base::Status remove_if_unused(network::store::Store& store,
                              network::store::ArtifactStore& artifacts, const FilePins& pins,
                              const statement::ProjectId& project, std::set<std::string> digests);

}  // namespace zkp::services::gateway
