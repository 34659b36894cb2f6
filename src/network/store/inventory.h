#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <string>

#include "base/result.h"

// What the circuits of a project take, and how much they may take.
namespace zkp::network::store {

inline constexpr std::uint64_t kNoLimit = std::numeric_limits<std::int64_t>::max();

struct Inventory {
  std::uint64_t versions = 0;    // of all registered circuits
  std::uint64_t file_bytes = 0;  // a file that several versions have counts once
  struct File {
    std::uint64_t uses = 0;  // versions of the project that have it
    bool is_used = false;    // by any circuit of any project
    friend bool operator==(const File&, const File&) = default;
  };
  std::map<std::string, File> files;  // by digest; it has those that the caller has asked for
  friend bool operator==(const Inventory&, const Inventory&) = default;
};

// The files of a new version, and the limits of its project.
struct VersionTerms {
  std::map<std::string, std::uint64_t> file_bytes;  // by digest
  std::uint64_t max_versions = kNoLimit, max_bytes = kNoLimit;

  // Returns the size of the files that the project does not have yet.
  [[nodiscard]] std::uint64_t more_bytes(const Inventory& inventory) const;
  // resource_exhausted if there is no room for another version with `more_bytes` of new files.
  [[nodiscard]] base::Status check(const Inventory& inventory, std::uint64_t more_bytes) const;
};

// What the key of a built-in circuit will take, and how much such keys of one project may take.
struct BuiltInCharge {
  std::uint64_t size_bytes = 0, max_bytes = kNoLimit;

  // resource_exhausted if it does not fit beside the keys that the project has paid for.
  [[nodiscard]] base::Status check(std::uint64_t charged_bytes) const;
};

}  // namespace zkp::network::store
