#pragma once

#include <memory>
#include <mutex>
#include <string>

#include "prover/engine/prepared.h"

namespace zkp::bindings {

// The cache that a key uses, or the reason why it uses none. Any thread, also while the key proves.
class KeyCache {
 public:
  struct InUse {
    prover::engine::Cache cache;
    std::string name;  // for messages
  };

  // Into the memory of the process. Errors: see HeldFile::read().
  static base::Result<base::SharedBytes> read(const std::string& path);

  // REQUIRES: `key` outlives this.
  explicit KeyCache(const prover::LoadedKey& key) : key_(key) {}

  // Replaces the cache, unless `options.stop` was requested before. Errors: cancelled, and those of
  // engine::Cache. They begin with `name`, and change nothing.
  base::Status use(base::SharedBytes file, const std::string& name,
                   const prover::engine::Options& options);
  // Uses the file beside the key's, if there is one. If that fails, in_use() says why.
  void use_beside(const std::string& key_path, const prover::engine::Options& options,
                  prover::engine::Cache::ReadFile read_file = read);

  // not_found if there never was one. Frees a cache that the key has refuted.
  base::Result<std::shared_ptr<const InUse>> in_use() const;

 private:
  base::Status install(InUse next, const prover::engine::Options& options);

  const prover::LoadedKey& key_;
  std::mutex replacing_;  // held for long, so proofs must not need it

  mutable std::mutex mutex_;
  mutable base::Result<std::shared_ptr<const InUse>> in_use_ =
      base::Error{base::ErrorCode::not_found, "the key has no cache"};
};

}  // namespace zkp::bindings
