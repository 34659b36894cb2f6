#pragma once

#include "prover/engine/prepared.h"

namespace zkp::prover::engine {

// The cache beside a key's file, for a process that makes one proof. Both files stay mapped. Their
// pages are released after they are checked, so the process holds only those that the proof reads.
class CacheBesideKey {
 public:
  // Reads the cache, if there is one that serves this timing.
  CacheBesideKey(const std::string& key_path, Timing timing, unsigned threads);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] bool has_cache() const { return cache_.has_value(); }
  // Does the same as Cache::use_for(). Another thread may be in load_key().
  void use_for(const WitnessProgram& program) const;

  // Works like engine::load_key(), and makes the key use the cache. The points of a key that has a
  // cache are not checked, because its preparation has done that.
  // REQUIRES: `zkey` is a base::MappedFile, which outlives the result.
  base::Result<std::unique_ptr<const systems::LoadedKey>> load_key(base::ByteView zkey,
                                                                   std::string_view system);

  // Returns why the result of load_key() does not use the cache, or no longer does. Returns nothing
  // if it does, or if there is no cache.
  [[nodiscard]] std::optional<base::Error> why_unused(const systems::LoadedKey& key) const;

 private:
  std::string path_;
  unsigned threads_;
  std::optional<Cache> cache_;
  std::optional<base::Error> problem_;
};

}  // namespace zkp::prover::engine
