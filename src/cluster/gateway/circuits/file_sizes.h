#pragma once

#include <map>
#include <mutex>
#include <set>
#include <string>

#include "cluster/store/artifact_store.h"

namespace zkp::cluster::gateway {

// A cache of the sizes of circuits' files, by digest. Entries never become stale, because the
// content of a digest never changes. Thread-safe.
class FileSizes {
 public:
  // REQUIRES: the store outlives this object.
  explicit FileSizes(store::ArtifactStore& artifacts) : artifacts_(artifacts) {}

  // Returns the total size. A lost file counts as empty, so that its circuit can still be deleted.
  base::Result<std::uint64_t> sum_of(const std::set<std::string>& digests);

 private:
  base::Result<std::uint64_t> size_of(const std::string& digest);

  store::ArtifactStore& artifacts_;
  std::mutex mutex_;
  std::map<std::string, std::uint64_t> known_;
};

}  // namespace zkp::cluster::gateway
