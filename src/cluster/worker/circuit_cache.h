#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "cluster/proofs/prover.h"
#include "cluster/worker/artifact_files.h"
#include "cluster/worker/file_cache.h"
#include "cluster/worker/key_preparer.h"
#include "cluster/worker/program_unroller.h"

namespace zkp::cluster::worker {

// Provides the keys and witness programs of circuits. Each file is fetched once, cached on disk,
// and loaded into memory once for all slots. Thread-safe.
class CircuitCache {
 public:
  struct Options {
    std::filesystem::path folder;
    // Keys in memory are mapped files that hold disk space, so they are limited to the smaller of
    // max_key_memory_bytes and half of max_disk_bytes.
    std::uint64_t max_disk_bytes, max_key_memory_bytes;
    KeyPreparer::Options preparing = {};  // It has the limit for all memory.
    // The folder for unrolled programs, if it is not `folder`. Only this process may write to it,
    // because its files decide what the witnesses are.
    std::filesystem::path programs_folder = {};
    // The worker's other folders. Their files count towards max_disk_bytes, but are never evicted.
    std::vector<std::filesystem::path> kept_folders = {};
    // This optional callback gets the CPU time of each piece of background work. It must not
    // block, and can run until the cache's destructor returns.
    OnBackgroundWork on_background_work = {};
    // Tests can replace std::filesystem::space() with this function.
    std::function<std::filesystem::space_info()> measure_disk = {};
  };
  // REQUIRES: the prover outlives the cache.
  static base::Result<std::unique_ptr<CircuitCache>> open(const Options& options,
                                                          const proofs::Prover& prover,
                                                          ArtifactFiles::Fetch fetch);
  ~CircuitCache();

  // Returns the loaded file, and evicts the idle ones whose memory the running proofs need. A
  // prepared key uses the cache that was made for `sources`. If the circuit had other sources
  // before, which no other circuit has, the key that was loaded for them is evicted, and a cache
  // with their references is deleted. Fails as ArtifactFiles::get() and Prover::load() do.
  base::Result<proofs::LoadedFileRef> get(proofs::FileKind kind, const std::string& digest,
                                          std::stop_token stop,
                                          const KeyPreparer::Sources& sources = {});
  // Returns a file that needs no loading. Fails as ArtifactFiles::get() does.
  base::Result<PinnedFile> map(const std::string& digest, const std::stop_token& stop);
  // Evicts the idle files whose memory the running proofs, setups and background jobs need.
  void trim_memory();
  // Counts a finished proof, and queues the background work that is due for its key and program.
  void count_proof(const std::string& key_digest, const KeyPreparer::Sources& sources);

  // Returns the preparer of the loaded keys. Their caches count towards the memory and disk limits.
  KeyPreparer& preparer() { return *preparer_; }

  // Returns the digests of the keys in memory.
  [[nodiscard]] std::vector<std::string> loaded_keys() const;

  // These return how many keys and programs have been loaded so far.
  [[nodiscard]] std::size_t key_loads() const { return loaded_.loads(proofs::FileKind::key); }
  [[nodiscard]] std::size_t program_loads() const {
    return loaded_.loads(proofs::FileKind::program);
  }

 private:
  CircuitCache(const Options& options, const proofs::Prover& prover);

  base::Result<proofs::LoadedFileRef> find_or_load(const FileCache::Id& id,
                                                   const KeyPreparer::Sources& sources,
                                                   const std::stop_token& stop);
  base::Result<proofs::LoadedFileRef> get_key(const std::string& digest,
                                              const KeyPreparer::Sources& sources,
                                              const std::stop_token& stop);
  void on_evict(const FileCache::Id& id);
  void unload(const std::string& name);
  // A key as one circuit uses it.
  struct KeyUse {
    std::string id;  // The result of KeyPreparer::id_of().
    bool has_references = false;
  };
  void note_use(const std::string& circuit, const KeyUse& use);
  void drop_if_unused(const KeyUse& use);

  const proofs::Prover& prover_;
  MemoryBudget memory_;
  std::unique_ptr<ArtifactFiles> files_;
  FileCache loaded_;
  std::mutex mutex_;  // It guards uses_, and is locked before the mutexes of the other members.
  std::map<std::string, KeyUse> uses_;  // Each circuit's latest use, which outlasts an eviction.
  // The threads of these two use all other members, so they come last.
  std::unique_ptr<KeyPreparer> preparer_;
  std::unique_ptr<ProgramUnroller> unroller_;
};

}  // namespace zkp::cluster::worker
