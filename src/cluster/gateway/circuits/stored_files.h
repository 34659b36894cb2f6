#pragma once

#include <map>
#include <mutex>
#include <set>
#include <string>

#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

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

// Tracks the files of the registrations that are running in this gateway. A deletion keeps these
// files, although no circuit refers to them yet. The database protects the registrations of other
// gateways. Thread-safe.
class FilePins {
 public:
  // Pins the files for its lifetime. REQUIRES: `pins` outlives this object.
  class Pin {
   public:
    Pin(FilePins& pins, std::set<std::string> digests) : pins_(pins), digests_(std::move(digests)) {
      const std::lock_guard lock(pins_.mutex_);
      pins_.pinned_.insert(digests_.begin(), digests_.end());
    }
    ~Pin() {
      const std::lock_guard lock(pins_.mutex_);
      for (const std::string& digest : digests_) pins_.pinned_.erase(pins_.pinned_.find(digest));
    }
    Pin(const Pin&) = delete;
    Pin& operator=(const Pin&) = delete;

   private:
    FilePins& pins_;
    const std::set<std::string> digests_;
  };

  [[nodiscard]] bool has(const std::string& digest) const {
    const std::lock_guard lock(mutex_);
    return pinned_.contains(digest);
  }

 private:
  mutable std::mutex mutex_;
  std::multiset<std::string> pinned_;
};

// Removes those of the project's former files that no circuit or running registration uses. If this
// fails, the leader removes them later. The call blocks.
base::Status remove_if_unused(store::Store& store, store::ArtifactStore& artifacts,
                              const FilePins& pins, const statement::ProjectId& project,
                              std::set<std::string> digests);

}  // namespace zkp::cluster::gateway
