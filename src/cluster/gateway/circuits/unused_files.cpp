#include "cluster/gateway/circuits/unused_files.h"

namespace zkp::cluster::gateway {

// The order of the steps matters. A registration that has not pinned a file yet will mark it as
// used after `now`, which prevents the removal, or find that it is gone. One that has released its
// pin is already in the inventory.
base::Status remove_if_unused(store::Store& store, store::ArtifactStore& artifacts,
                              const FilePins& pins, const statement::ProjectId& project,
                              std::set<std::string> digests) {
  ZKP_TRY(const auto clock, store.clock().read());  // The database's clock marks files as used.
  std::erase_if(digests, [&](const std::string& digest) { return pins.has(digest); });
  ZKP_TRY(const auto inventory, store.circuits().inventory(project, digests));
  for (const auto& [digest, file] : inventory.files) {
    if (!file.is_used) ZKP_CHECK(artifacts.remove(digest, clock.database_time));
  }
  return {};
}

}  // namespace zkp::cluster::gateway
