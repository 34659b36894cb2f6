#pragma once

#include <condition_variable>
#include <functional>
#include <list>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "base/result.h"
#include "cluster/proofs/prover.h"

namespace zkp::cluster::worker {

// An in-memory cache of the keys and programs that the prover has loaded. A file is loaded once,
// however many slots ask for it. It is idle while no caller holds a result of find() or get() for
// it. Only idle files are evicted for their size, because the others would stay alive. Thread-safe.
class FileCache {
 public:
  struct Id {
    proofs::FileKind kind;
    std::string name;
    auto operator<=>(const Id&) const = default;
  };
  struct Options {
    // The most recently used file of each kind may exceed these limits.
    std::uint64_t max_key_bytes, max_program_bytes;
    std::function<void(const Id& id)> on_evict;  // This callback must not call the cache.
  };
  explicit FileCache(Options options) : options_(std::move(options)) {}

  // Returns null if the file is not loaded.
  proofs::LoadedFileRef find(const Id& id);

  // Blocks while the file is being loaded. Fails with cancelled, or with the error of `load`.
  // If this call loads the file, it passes it to `on_load` before any caller gets it.
  using Load = std::function<base::Result<proofs::LoadedFileRef>()>;
  using OnLoad = std::function<void(const proofs::LoadedFileRef& file)>;
  base::Result<proofs::LoadedFileRef> get(const Id& id, std::stop_token stop, const Load& load,
                                          const OnLoad& on_load);

  // Evicts the files that `wanted` accepts, which must not call the cache. A file that is in use
  // stays alive while a caller holds it.
  void evict_if(const std::function<bool(const Id& id)>& wanted);
  // Does the same for idle files only.
  void evict_idle(const std::function<bool(const Id& id)>& wanted);
  // Evicts the least recently used idle files, until each kind is within its limit and all files
  // together take at most `max_bytes`. Returns what the files in use take. That leaves out a key
  // without its cache, which is a part of the memory that is predicted for its proof.
  std::uint64_t trim(std::uint64_t max_bytes);

  // Returns how many files of this kind have been loaded so far.
  [[nodiscard]] std::size_t loads(proofs::FileKind kind) const;
  [[nodiscard]] std::vector<std::string> names(proofs::FileKind kind) const;

 private:
  struct Entry {
    [[nodiscard]] std::uint64_t users() const {
      return static_cast<std::uint64_t>(file.use_count() - 1);
    }
    // Returns what trim() counts for the file while it is in use.
    [[nodiscard]] std::uint64_t bytes_in_use() const;

    Id id;
    proofs::LoadedFileRef file;  // Only the cache and its callers share this reference's count.
    std::uint64_t loaded_bytes;  // The file took this memory before it got a cache.
  };
  proofs::LoadedFileRef find_locked(const Id& id);
  void evict_entries(const std::function<bool(const Entry& entry)>& wanted,
                     std::unique_lock<std::mutex>& lock);

  const Options options_;
  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  std::list<Entry> entries_;  // The most recently used entry comes first.
  std::set<Id> loading_;
  std::size_t key_loads_ = 0, program_loads_ = 0;
};

}  // namespace zkp::cluster::worker
