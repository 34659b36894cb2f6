#pragma once

#include <mutex>
#include <set>
#include <string>

namespace zkp::cluster::gateway {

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

}  // namespace zkp::cluster::gateway
