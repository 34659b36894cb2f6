#include "cluster/gateway/circuits/stored_files.h"

namespace zkp::cluster::gateway {

base::Result<std::uint64_t> FileSizes::sum_of(const std::set<std::string>& digests) {
  std::uint64_t sum = 0;
  for (const std::string& digest : digests) {
    const auto bytes = size_of(digest);
    if (!bytes.ok() && bytes.error().code != base::ErrorCode::not_found) return bytes.error();
    sum += bytes.ok() ? *bytes : 0;
  }
  return sum;
}

base::Result<std::uint64_t> FileSizes::size_of(const std::string& digest) {
  constexpr std::size_t kMaxKnown = 100'000;
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = known_.find(digest); known != known_.end()) return known->second;
  }
  ZKP_TRY(const std::uint64_t bytes, artifacts_.size_bytes(digest));
  const std::lock_guard lock(mutex_);
  if (known_.size() >= kMaxKnown) known_.clear();
  known_.emplace(digest, bytes);
  return bytes;
}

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
