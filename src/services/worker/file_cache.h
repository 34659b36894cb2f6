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
#include "prover/prover.h"

namespace zkp::services::worker {

// An in-memory cache of the files that the prover has loaded. A file is loaded once, however many
// slots ask for it. The cache evicts the least recently used files, but never the most recent one.
// An evicted file stays alive while a caller holds it. Thread-safe.
class FileCache {
 public:
  using Load = std::function<base::Result<prover::LoadedFileRef>(const std::string& id,
                                                                 std::stop_token stop)>;

  // This callback runs for each evicted file. It must not call the cache.
  using OnEvict = std::function<void(const std::string& id)>;

  FileCache(std::uint64_t max_bytes, Load load, OnEvict on_evict = {})
      : max_bytes_(max_bytes), load_(std::move(load)), on_evict_(std::move(on_evict)) {}

  // Blocks while the file is being loaded. Fails with cancelled, or with the error of `load`.
  // If this call loads the file, it passes it to `on_load` before any caller gets it.
  using OnLoad = std::function<void(const prover::LoadedFileRef& file)>;
  base::Result<prover::LoadedFileRef> get(const std::string& id, std::stop_token stop,
                                          const OnLoad& on_load = {});

  // Evicts a file, if it is in the cache.
  void evict(const std::string& id);

  // Evicts files beyond the limit. Call this when a file has grown.
  void trim();

  // Returns how many files have been loaded so far.
  [[nodiscard]] std::size_t loads() const;
  // Returns the ids of the files in the cache.
  [[nodiscard]] std::vector<std::string> ids() const;

 private:
  struct Entry {
    std::string id;
    prover::LoadedFileRef file;
  };
  prover::LoadedFileRef find(const std::string& id);
  void evict_excess();

  const std::uint64_t max_bytes_;
  const Load load_;
  const OnEvict on_evict_;
  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  std::list<Entry> entries_;  // The most recently used entry comes first.
  std::set<std::string> loading_;
  std::size_t loads_ = 0;
};

}  // namespace zkp::services::worker
