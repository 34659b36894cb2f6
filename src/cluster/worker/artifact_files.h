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
#include <vector>

#include "base/bytes.h"
#include "base/os/file.h"
#include "base/result.h"
#include "cluster/worker/disk_space.h"
#include "cluster/worker/fetching.h"

namespace zkp::cluster::worker {

// A mapped file that is not evicted from the disk while this object exists.
struct PinnedFile {
  [[nodiscard]] base::ByteView bytes() const { return mapping.bytes(); }

  DiskSpace::Pin pin;
  base::MappedFile mapping;
};

// The circuit files on this worker's disk, named by their digests, and the files that it has
// derived from them. DiskSpace decides which ones are evicted. Thread-safe.
class ArtifactFiles {
 public:
  using Sink = worker::Sink;
  using Fetch = worker::Fetch;
  static constexpr const char* kUnrolledSuffix = ".steps";

  struct Options {
    std::filesystem::path folder;
    std::uint64_t max_bytes;
    // The folder for names with kUnrolledSuffix. If it is empty, they are in `folder`.
    std::filesystem::path programs_folder = {};
    // The remaining members are those of DiskSpace::Options. `unload` gets a file's name.
    std::vector<std::filesystem::path> kept_folders = {};
    std::function<void(const std::string& name)> unload = {};
    std::function<std::filesystem::space_info()> measure = {};
  };
  // Creates the folder if it is missing, and evicts the files that are too many.
  static base::Result<std::unique_ptr<ArtifactFiles>> open(Options options, Fetch fetch);

  // Maps the file, and fetches it first if it is missing. An interrupted transfer is resumed. A
  // file that only the making of a cache needs has an owner. Fails with cancelled, with not_found,
  // with data_loss if the content is unreadable or does not match the digest, or with an error for
  // which should_decline() is true.
  base::Result<PinnedFile> get(const std::string& digest, std::stop_token stop,
                               const DiskSpace::Owner& owner = {});
  // Fails with the same error if object storage has recently failed for this file, so that slots do
  // not wait for a storage that is down. The error is kept for twice the time that the failure took
  // (at most a minute), and after that for as long as one caller's retry has received nothing.
  base::Status check_storage(const std::string& digest);

  // These handle files that the worker has derived from a fetched file. The name is a digest that
  // get() has accepted, plus a suffix. The content is not validated. They can fail with not_found,
  // with cancelled, or with an error of the disk. REQUIRES: one thread at a time stores a name.
  base::Result<PinnedFile> store_derived(const std::string& name, const std::string& project,
                                         base::ByteView content, const std::stop_token& stop);
  base::Result<PinnedFile> find_derived(const std::string& name, const std::string& project);
  void remove_derived(const std::string& name) const;

  // Marks a file as recently used, without waiting for the disk.
  // REQUIRES: one of the functions above has accepted the name.
  void mark_used(const std::string& name);

 private:
  ArtifactFiles(Options options, Fetch fetch);

  [[nodiscard]] std::filesystem::path path_of(const std::string& name) const;
  base::Result<base::MappedFile> find_or_fetch(const std::string& digest,
                                               const DiskSpace::Owner& owner,
                                               const std::stop_token& stop);
  base::Status fetch_unless_failing(const std::string& digest, const DiskSpace::Owner& owner,
                                    const std::stop_token& stop);
  base::Status fetch_rest(const std::string& digest, const DiskSpace::Owner& owner,
                          const std::stop_token& stop);

  // Passes a file's content from `offset` on to `sink`.
  using Source = std::function<base::Status(std::uint64_t offset, const Sink& sink)>;
  // The file that write() makes.
  struct Writing {
    std::filesystem::path file;
    DiskSpace::Owner owner;
    std::uint64_t min_bytes = 0;  // The file is known to be at least so large.
    // This optional callback can refuse the complete content before it gets its final name.
    std::function<base::Status(const std::filesystem::path& part)> check = {};
    bool has_no_room = false;  // write() sets this if it has given up for lack of space.
  };
  base::Status write(Writing& writing, const Source& source);
  base::Status write_rest(Writing& writing, const Source& source, bool& is_disk_full);

  const Options options_;
  const Fetch fetch_;
  DiskSpace space_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  // The members below have digests as their keys.
  std::set<std::string> in_use_;  // A thread is fetching or checking each of these files.
  struct StorageFailure {
    base::Error error;
    std::chrono::steady_clock::time_point until;
  };
  std::map<std::string, StorageFailure> failures_;
  // The sizes that downloads had reached when they ran out of space. A file that is larger than the
  // disk would otherwise evict all others with each attempt.
  std::map<std::string, std::uint64_t> min_bytes_;
};

}  // namespace zkp::cluster::worker
