#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "prover/prover.h"
#include "services/worker/artifact_files.h"
#include "services/worker/file_cache.h"
#include "services/worker/key_preparer.h"

namespace zkp::services::worker {

// Provides the keys and witness programs of circuits. Each file is fetched once, cached on disk,
// and loaded into memory once for all slots. Thread-safe.
class CircuitCache {
 public:
  struct Options {
    std::filesystem::path folder;
    // Keys in memory are mapped files that hold disk space, so they are limited to the smaller of
    // max_key_memory_bytes and half of max_disk_bytes.
    std::uint64_t max_disk_bytes, max_key_memory_bytes;
    KeyPreparer::Options preparing = {};
  };
  // REQUIRES: the prover outlives the cache.
  static base::Result<std::unique_ptr<CircuitCache>> open(Options options,
                                                          const prover::Prover& prover,
                                                          ArtifactFiles::Fetch fetch);

  // Returns the loaded file. A prepared key uses the cache that was made for `sources`. If the
  // circuit had other sources before, which no other circuit has, the key that was loaded for them
  // is evicted, and a cache with their references is deleted. Fails as ArtifactFiles::get() and
  // Prover::load() do.
  base::Result<prover::LoadedFileRef> get(prover::FileKind kind, const std::string& digest,
                                          std::stop_token stop,
                                          const KeyPreparer::Sources& sources = {});

  // Returns the preparer of the loaded keys. Their caches count towards the memory and disk limits.
  KeyPreparer& preparer() { return preparer_; }

  // Returns the digests of the keys in memory.
  [[nodiscard]] std::vector<std::string> loaded_keys() const;

  // These return how many keys and programs have been loaded so far.
  [[nodiscard]] std::size_t key_loads() const { return keys_.loads(); }
  [[nodiscard]] std::size_t program_loads() const { return programs_.loads(); }

 private:
  CircuitCache(const Options& options, const prover::Prover& prover,
               std::unique_ptr<ArtifactFiles> files);

  base::Result<prover::LoadedFileRef> load(prover::FileKind kind, const std::string& id,
                                           std::stop_token stop);
  base::Result<prover::LoadedFileRef> get_key(const std::string& digest,
                                              const KeyPreparer::Sources& sources,
                                              std::stop_token stop);
  // A key as one circuit uses it.
  struct KeyUse {
    std::string id;  // The result of KeyPreparer::id_of().
    bool has_references = false;
  };
  void note_use(const std::string& circuit, const KeyUse& use);
  void drop_if_unused(const KeyUse& use);

  const prover::Prover& prover_;
  std::unique_ptr<ArtifactFiles> files_;
  FileCache keys_, programs_;
  std::mutex mutex_;  // It guards uses_, and is locked before the mutexes of the other members.
  std::map<std::string, KeyUse> uses_;  // Each circuit's latest use, which outlasts an eviction.
  KeyPreparer preparer_;  // The preparer's thread uses all other members, so it comes last.
};

}  // namespace zkp::services::worker
