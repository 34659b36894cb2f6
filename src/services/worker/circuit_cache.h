#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "prover/prover.h"
#include "services/worker/artifact_files.h"
#include "services/worker/file_cache.h"
#include "services/worker/key_preparer.h"

namespace zkp::services::worker {

// The circuits' files on this worker: fetched once, kept on disk, and loaded once for all slots.
// Any thread.
class CircuitCache {
 public:
  struct Options {
    std::filesystem::path folder;
    // Keys in memory need disk space too, and get at most half of it.
    std::uint64_t max_disk_bytes, max_key_memory_bytes;
    KeyPreparer::Options preparing = {};
  };
  // REQUIRES: the prover outlives the cache.
  static base::Result<std::unique_ptr<CircuitCache>> open(Options options,
                                                          const prover::Prover& prover,
                                                          ArtifactFiles::Fetch fetch);

  // A key uses the cache of `constraints`. Errors: those of ArtifactFiles::get and Prover::load.
  base::Result<prover::LoadedFileRef> get(prover::FileKind kind, const std::string& digest,
                                          std::stop_token stop,
                                          const KeyPreparer::Constraints& constraints = {});

  // Knows the keys in memory. Their caches count towards both limits.
  KeyPreparer& preparer() { return preparer_; }

  // The digests of the keys in memory.
  [[nodiscard]] std::vector<std::string> loaded_keys() const;

  // How many keys and programs have been loaded so far.
  [[nodiscard]] std::size_t key_loads() const { return keys_.loads(); }
  [[nodiscard]] std::size_t program_loads() const { return programs_.loads(); }

 private:
  CircuitCache(const Options& options, const prover::Prover& prover,
               std::unique_ptr<ArtifactFiles> files);

  base::Result<prover::LoadedFileRef> load(prover::FileKind kind, const std::string& id,
                                           std::stop_token stop);

  const prover::Prover& prover_;
  std::unique_ptr<ArtifactFiles> files_;
  FileCache keys_, programs_;
  KeyPreparer preparer_;  // last: its thread uses everything above
};

}  // namespace zkp::services::worker
