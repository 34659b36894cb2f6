#pragma once

#include "prover/engine/cache_beside_key.h"
#include "prover/engine/one_shot/user_cache.h"

namespace zkp::prover::engine {

// The key of a process that makes one proof. It uses the prepared cache beside the key's file. Without
// one, a uniform proof of Groth16 leaves its plan in the user's cache, so that the next process need
// neither make that plan nor check the key's points.
class OneShotKey {
 public:
  OneShotKey(const std::string& path, Timing timing, unsigned threads,
             std::optional<UserCache> cache = UserCache::open());

  [[nodiscard]] const CacheBesideKey& beside() const { return beside_; }

  // Works like CacheBesideKey::load_key().
  base::Result<std::unique_ptr<const systems::LoadedKey>> load(base::ByteView zkey,
                                                               std::string_view system);
  // Returns ranges for the job of the proof, if files beside the key show some that it lacks.
  [[nodiscard]] std::shared_ptr<const WireRanges> find_ranges(const systems::LoadedKey& key,
                                                              const Job& job) const;
  // Call this after a valid proof.
  void keep_plan(const systems::LoadedKey& key) const;

 private:
  [[nodiscard]] std::string name_of_plan() const;

  std::string path_;
  unsigned threads_;
  CacheBesideKey beside_;
  std::optional<UserCache> cache_;
  bool makes_own_plan_;
  circom::Digest digest_ = {};  // The digest of the key, if its plan can be kept.
};

}  // namespace zkp::prover::engine
