#pragma once

#include <filesystem>
#include <optional>

#include "base/result.h"
#include "base/shared_bytes.h"

namespace zkp::prover::engine {

// A folder for public data that commands have derived from circuits, and can derive again. Any
// number of processes can use it at once. Its files have checksums, and those that were not used
// for the longest time are removed when it is full. A failure only makes a command slower, so
// finding and storing have no errors.
class UserCache {
 public:
  // Opens zkp/ in XDG_CACHE_HOME or ~/.cache, with a limit of ZKP_DISK_CACHE_MIB or 1,024 MiB. Returns
  // nothing if that limit is 0, or if the folder is not this user's alone. Fails if it is no number.
  static base::Result<std::optional<UserCache>> open();
  static std::optional<UserCache> open(const std::filesystem::path& folder,
                                       std::uint64_t max_bytes);

  // Returns what store() has got, at an address that is a multiple of 64.
  [[nodiscard]] std::optional<base::SharedBytes> find(const std::string& name) const;
  // Stores the parts one after the other, unless they would take more than half of the folder.
  void store(const std::string& name, std::initializer_list<base::ByteView> parts) const;
  [[nodiscard]] bool is_writable() const;

 private:
  UserCache(std::filesystem::path folder, std::uint64_t max_bytes)
      : folder_(std::move(folder)), max_bytes_(max_bytes) {}
  [[nodiscard]] std::filesystem::path path_of(const std::string& name) const;
  void make_room(std::uint64_t size_bytes) const;

  std::filesystem::path folder_;
  std::uint64_t max_bytes_;
};

}  // namespace zkp::prover::engine
