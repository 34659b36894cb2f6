#pragma once

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>

#include "base/bytes.h"
#include "base/os/file.h"
#include "base/result.h"
#include "services/worker/fetching.h"

namespace zkp::services::worker {

// A cache of circuit files on this worker's disk, named by their digests. When the folder exceeds
// its limit, the least recently used files are removed. A mapping stays valid if its file is
// removed, and keeps the disk space until it ends. The limit does not include that space.
// Any thread.
class ArtifactFiles {
 public:
  using Sink = worker::Sink;
  using Fetch = worker::Fetch;
  struct Options {
    std::filesystem::path folder;
    std::uint64_t max_bytes;
  };
  // Makes the folder.
  static base::Result<std::unique_ptr<ArtifactFiles>> open(Options options, Fetch fetch);

  // Maps the file, and fetches it first if it is missing. An interrupted transfer is continued.
  // Errors: cancelled, not_found, data_loss (the content does not match the digest, or the disk
  // cannot read it), and those for which a worker declines().
  base::Result<base::MappedFile> get(const std::string& digest, std::stop_token stop);
  // After object storage has failed for a file, this returns that error: for twice the time that the
  // failure took, and then while one caller tries again. So few slots wait for it, and not for long.
  base::Status check_storage(const std::string& digest);

  // For files that the worker has made of another. The name is a digest that get() has accepted,
  // and a suffix. The content is not checked. Errors: not_found, cancelled, and those of the disk.
  base::Result<base::MappedFile> keep_own(const std::string& name, base::ByteView content,
                                          const std::stop_token& stop);
  [[nodiscard]] base::Result<base::MappedFile> find_own(const std::string& name) const;
  void remove_own(const std::string& name) const;

  // Says that somebody uses a mapping of this file. REQUIRES: it is a name of the above.
  void mark_used(const std::string& name) const;

 private:
  ArtifactFiles(Options options, Fetch fetch)
      : options_(std::move(options)), fetch_(std::move(fetch)) {}

  [[nodiscard]] std::filesystem::path place_of(const std::string& name) const;
  base::Result<base::MappedFile> find_or_fetch(const std::filesystem::path& file,
                                               const std::string& digest,
                                               const std::stop_token& stop);
  base::Status fetch_to(const std::filesystem::path& file, const std::string& digest,
                        const std::stop_token& stop);
  base::Status fetch_rest(const std::filesystem::path& file, const std::string& digest,
                          const std::stop_token& stop);
  void trim();

  const Options options_;
  const Fetch fetch_;
  std::mutex mutex_;
  std::condition_variable_any changed_;     // in_get_
  std::set<std::filesystem::path> in_get_;  // trim() keeps them and their parts
  struct StorageFailure {
    base::Error error;
    std::chrono::steady_clock::time_point until;
  };
  std::map<std::string, StorageFailure> failures_;  // by digest
};

}  // namespace zkp::services::worker
