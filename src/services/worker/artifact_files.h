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
// its limit, the least recently used files are evicted. The mapping of an evicted file stays valid,
// and occupies disk space that the limit does not include. Thread-safe.
class ArtifactFiles {
 public:
  using Sink = worker::Sink;
  using Fetch = worker::Fetch;
  struct Options {
    std::filesystem::path folder;
    std::uint64_t max_bytes;
  };
  // Creates the folder if it is missing.
  static base::Result<std::unique_ptr<ArtifactFiles>> open(Options options, Fetch fetch);

  // Maps the file, and fetches it first if it is missing. An interrupted transfer is resumed. Fails
  // with cancelled, with not_found, with data_loss if the content is unreadable or does not match
  // the digest, or with an error for which should_decline() is true.
  base::Result<base::MappedFile> get(const std::string& digest, std::stop_token stop);
  // Fails with the same error if object storage has recently failed for this file, so that slots do
  // not wait for a storage that is down. The error is kept for twice the time that the failure took
  // (at most a minute), and after that for as long as one caller's retry has received nothing.
  base::Status check_storage(const std::string& digest);

  // These handle files that the worker has derived from a fetched file. The name is a digest that
  // get() has accepted, plus a suffix. The content is not validated. They can fail with not_found,
  // with cancelled, or with an error of the disk.
  base::Result<base::MappedFile> store_derived(const std::string& name, base::ByteView content,
                                               const std::stop_token& stop);
  [[nodiscard]] base::Result<base::MappedFile> find_derived(const std::string& name) const;
  void remove_derived(const std::string& name) const;

  // Marks a file as recently used. REQUIRES: one of the functions above has accepted the name.
  void mark_used(const std::string& name) const;

 private:
  ArtifactFiles(Options options, Fetch fetch)
      : options_(std::move(options)), fetch_(std::move(fetch)) {}

  [[nodiscard]] std::filesystem::path path_of(const std::string& name) const;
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
  std::condition_variable_any changed_;     // A signal for changes of in_use_.
  std::set<std::filesystem::path> in_use_;  // trim() keeps these files and their partial downloads.
  struct StorageFailure {
    base::Error error;
    std::chrono::steady_clock::time_point until;
  };
  std::map<std::string, StorageFailure> failures_;  // The key is the digest.
};

}  // namespace zkp::services::worker
