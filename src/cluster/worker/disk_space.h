#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace zkp::cluster::worker {

// Keeps a worker's files within its limit and within the free space of its disk, by evicting files
// before others are written. A file is either a task file, which proofs need, or a cache, which
// only makes them faster. Files are evicted in this order:
//   1. Files that have not been used for a day.
//   2. Caches, beginning with the least recently used ones of the project that has most bytes.
//   3. Task files, beginning with the least recently used ones, but only for another task file.
// A pinned file is never deleted, because its mapping would still occupy the disk. Thread-safe.
class DiskSpace {
 public:
  struct Options {
    std::vector<std::filesystem::path> folders;            // Their files can be evicted.
    std::vector<std::filesystem::path> kept_folders = {};  // Their files only count.
    std::uint64_t max_bytes = 0;
    // This optional callback is asked to release the pins of a file that a task file is to replace.
    std::function<void(const std::filesystem::path& file)> unload = {};
    // Tests can replace std::filesystem::space() with this function.
    std::function<std::filesystem::space_info()> measure = {};
  };
  // Evicts the files that are beyond the limit, or that leave the disk too little free space.
  explicit DiskSpace(Options options);
  ~DiskSpace();

  // The project for which a cache is kept. A task file has none, because projects can share it.
  using Owner = std::optional<std::string>;
  // The file, which need not exist yet, stays while any copy of the result exists.
  using Pin = std::shared_ptr<const void>;
  [[nodiscard]] Pin pin(const std::filesystem::path& file, const Owner& owner);

  // Notes that a file was used. The disk learns of it only with the next scan, so that a task whose
  // files are in memory never waits for the disk.
  void mark_used(const std::filesystem::path& file);
  // Reads the sizes and times of all files. Call it before and after a file is written.
  void scan();

  struct Growth {
    std::uint64_t from_bytes = 0, to_bytes = 0;
  };
  // Makes room for a pinned file to grow, or fails with resource_exhausted. It evicts nothing if even
  // all candidates are too few. A task file may exceed the limit if there is nothing left to evict.
  base::Status reserve(const std::filesystem::path& file, const Growth& growth, const Owner& owner);
  // Evicts about this many bytes, for a disk that is full although it has reported free space.
  // Returns false if there is nothing left to evict.
  bool evict_more(std::uint64_t bytes, const Owner& owner);

 private:
  struct File {
    std::uint64_t bytes = 0;  // The size is rounded up to whole blocks.
    std::filesystem::file_time_type used = {};
    Owner owner = {};
    bool is_task_file = false;  // A task has used the file since this process began.
    std::weak_ptr<const void> pin = {};
  };
  struct Victim {
    std::filesystem::path file;
    std::uint64_t bytes;
  };

  void save_uses();
  [[nodiscard]] std::uint64_t missing_free_bytes(std::uint64_t wanted_bytes) const;
  [[nodiscard]] std::uint64_t excess_bytes() const;
  [[nodiscard]] std::vector<Victim> victims_for(const Owner& owner) const;
  std::uint64_t evict(const std::vector<Victim>& victims, std::uint64_t wanted_bytes,
                      std::unique_lock<std::mutex>& lock);

  const Options options_;
  std::mutex mutex_;  // It is not held while options_.unload runs.
  std::map<std::filesystem::path, File> files_;
  std::uint64_t kept_bytes_ = 0;  // The size of the files in options_.kept_folders.

  std::mutex uses_mutex_;  // Unlike mutex_, it is never held during a call to the disk.
  std::map<std::filesystem::path, std::chrono::steady_clock::time_point> unsaved_uses_;
};

}  // namespace zkp::cluster::worker
