#pragma once

#include "prover/engine/cache_beside_key.h"
#include "prover/engine/one_shot/user_cache.h"

namespace zkp::prover::engine {

// The key of a process that makes one proof. It uses the prepared cache beside the key's file. Without
// one, a uniform proof of Groth16 leaves its plan in the user's cache, so that the next process need
// neither make that plan nor check the key's points.
class OneShotKey {
 public:
  // `program` is the path of the witness program, if the process has one.
  OneShotKey(const std::string& path, Timing timing, unsigned threads,
             std::optional<UserCache> cache, const std::string& program = {});

  [[nodiscard]] const CacheBesideKey& beside() const { return beside_; }

  // Works like CacheBesideKey::load_key().
  base::Result<std::unique_ptr<const systems::LoadedKey>> load(base::ByteView zkey,
                                                               std::string_view system);
  // Works like refuse_stale_key() if the program, or without one the key, has an .r1cs. The user's cache remembers a success.
  [[nodiscard]] base::Status refuse_if_stale(base::ByteView zkey, const Job& job) const;
  // Returns ranges for the job of the proof, if files beside the key show some that it lacks.
  [[nodiscard]] std::shared_ptr<const WireRanges> find_ranges(const systems::LoadedKey& key,
                                                              const Job& job) const;
  // Call this after a valid proof. If that has shown the ranges of a file beside the key to be wrong,
  // later processes ignore them, and the result is a warning for the user.
  [[nodiscard]] std::optional<std::string> keep_plan(const systems::LoadedKey& key) const;

 private:
  [[nodiscard]] std::string name_of_plan() const;
  base::Result<std::unique_ptr<const systems::LoadedKey>> load_with_plan(base::ByteView zkey,
                                                                         std::string_view system);

  std::optional<std::filesystem::path> r1cs_;
  std::string stamps_;  // Those of the key and the .r1cs, unless the key comes from a pipe.
  unsigned threads_;
  CacheBesideKey beside_;
  std::optional<UserCache> cache_;
  bool makes_own_plan_;
  std::vector<std::filesystem::path> files_beside_;
  std::string sources_;  // The names, sizes and dates of all files that can give ranges.
  bool has_kept_plan_ = false;
  circom::Digest digest_ = {};  // The digest of the key, if its plan can be kept.
};

}  // namespace zkp::prover::engine
