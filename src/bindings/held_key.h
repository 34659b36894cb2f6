#pragma once

#include <memory>
#include <mutex>
#include <string>

#include "files/held_file.h"
#include "prover/engine/prepared.h"

namespace zkp::bindings {

// Holds a key's cache of precomputed points, or the reason why it has none. It is thread-safe, even
// during proofs.
class KeyCache {
 public:
  struct InUse {
    prover::engine::Cache cache;
    std::string name;  // The cache's path or description, with which errors begin.
  };

  // Copies a file into the memory of the process. Fails like HeldFile::read().
  static base::Result<base::SharedBytes> read(const std::string& path);

  // REQUIRES: `key` outlives this object.
  explicit KeyCache(const prover::systems::LoadedKey& key) : key_(key) {}

  // Replaces the cache, unless a stop was requested. It fails with cancelled or with an error of
  // engine::Cache, which begins with `name`. After an error, the old cache remains in use.
  base::Status use(base::SharedBytes file, const std::string& name, const prover::Job& job);
  // Uses the cache in KEY_PATH.prepared, if that file exists. If that fails, in_use() says why.
  void use_beside(const std::string& key_path, const prover::Job& job);

  // Returns the cache, or not_found if there never was one, or the error of use_beside(). If the
  // cache has caused an invalid proof, frees it and returns data_loss.
  base::Result<std::shared_ptr<const InUse>> in_use() const;

 private:
  base::Status install(InUse next, const prover::Job& job);

  const prover::systems::LoadedKey& key_;
  std::mutex replacing_;  // install() holds this mutex for long, so proofs must not need it.

  mutable std::mutex mutex_;
  mutable base::Result<std::shared_ptr<const InUse>> in_use_ =
      base::Error{base::ErrorCode::not_found, "the key has no cache"};
};

// A loaded proving key, together with its file, its cache and the flaws that make it unsafe.
struct HeldKey {
  static base::Result<HeldKey> load(files::HeldFile file, unsigned threads = 0);
  // REQUIRES: `key` was loaded from `file`.
  static base::Result<HeldKey> of(files::HeldFile file,
                                  std::unique_ptr<const prover::systems::LoadedKey> key);
  // Loads a key, and the cache in PATH.prepared if that is valid. Errors name the file.
  static base::Result<HeldKey> open(const char* path, const prover::Job& job);

  files::HeldFile file;
  std::unique_ptr<const prover::systems::LoadedKey> key;
  std::unique_ptr<KeyCache> cache;
  prover::systems::Flaws flaws;
};

}  // namespace zkp::bindings
