#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <string>

#include "base/result.h"

// The storage that the circuits of a project use, and the limits on it.
namespace zkp::cluster::store {

inline constexpr std::uint64_t kNoLimit = std::numeric_limits<std::int64_t>::max();

struct Inventory {
  // The number of versions of all its registered circuits.
  std::uint64_t versions = 0;
  std::uint64_t file_bytes = 0;  // A file counts once, even if several versions have it.
  struct File {
    // The number of the project's versions that have the file.
    std::uint64_t uses = 0;
    bool is_used = false;  // Some circuit of some project has the file.
    friend bool operator==(const File&, const File&) = default;
  };
  // The files that the caller has asked about, by digest.
  std::map<std::string, File> files;
  friend bool operator==(const Inventory&, const Inventory&) = default;
};

// The files of a new version, and the limits of its project.
struct VersionLimits {
  // The size of each file, by digest.
  std::map<std::string, std::uint64_t> file_bytes;
  std::uint64_t max_versions = kNoLimit, max_bytes = kNoLimit;

  // Returns the total size of the new version's files that the project does not have yet.
  [[nodiscard]] std::uint64_t more_bytes(const Inventory& inventory) const;
  // Fails with resource_exhausted unless a version with `more_bytes` of new files fits.
  [[nodiscard]] base::Status check(const Inventory& inventory, std::uint64_t more_bytes) const;
};

// The expected size of a built-in circuit's key, and the limit for all such keys of one project.
struct BuiltInCharge {
  std::uint64_t size_bytes = 0, max_bytes = kNoLimit;

  // Fails with resource_exhausted unless the key fits beside those already charged to the project.
  [[nodiscard]] base::Status check(std::uint64_t charged_bytes) const;
};

}  // namespace zkp::cluster::store
