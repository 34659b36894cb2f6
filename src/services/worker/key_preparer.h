#pragma once

#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "base/os/background_thread.h"
#include "prover/prover.h"
#include "services/worker/artifact_files.h"

namespace zkp::services::worker {

// Prepares the keys that are used often (docs/PREPARED_KEYS.md): one at a time, on one thread with
// the lowest priority. Their caches are kept on disk beside them. Any thread.
class KeyPreparer {
 public:
  struct Options {
    unsigned after_proofs = 0;  // 0: no cache is made or used
    // So many computations at once leave no core free, and then it pauses. A low priority is not
    // enough, because all threads of a container share its quota.
    unsigned pausing_computations = 1;
    std::uint64_t memory_bytes = 0;  // for all computations and a preparation
  };
  struct Ports {
    const prover::Prover& prover;
    ArtifactFiles& files;
    std::function<void()> on_key_grown;
  };
  // A key may have `max_key_bytes` together with its cache, or with its preparation.
  // REQUIRES: what the ports refer to outlives this.
  KeyPreparer(const Options& options, std::uint64_t max_key_bytes, Ports ports)
      : options_(options), max_key_bytes_(max_key_bytes), ports_(std::move(ports)) {}

  // Where the constraints of a task's circuit are. Both can be missing.
  struct Constraints {
    std::optional<statement::Shape> built_in = {};
    std::string r1cs_digest = {};
  };
  // A key is loaded once for each of its ids, so tasks use only a cache of their own constraints.
  // Nothing shows that all constraints belong to a key, and a cache of forged ones fails for some
  // witnesses: that would tell one project about the inputs of another. REQUIRES: `digest` is one.
  [[nodiscard]] std::string id_of(const std::string& digest, const Constraints& constraints) const;
  static std::string digest_of(const std::string& id) { return id.substr(0, id.find('.')); }

  // A key was loaded. If the disk has its cache, the key uses it when this returns.
  void add(const std::string& id, prover::LoadedFileRef file);
  // The key leaves the memory. Stops its preparation.
  void drop(const std::string& id);
  // Call this after each proof. It does not wait for a preparation.
  void count_proof(const std::string& digest, const Constraints& constraints);

  // Exists during a proof or a set-up. A preparation is stopped if this needs its memory.
  class Computation {
   public:
    Computation(KeyPreparer& preparer, std::uint64_t memory_bytes);
    ~Computation();
    Computation(const Computation&) = delete;
    Computation& operator=(const Computation&) = delete;

   private:
    KeyPreparer& preparer_;
    const std::uint64_t memory_bytes_;
  };

  struct Counts {
    std::size_t prepared = 0, preparing = 0;  // keys in memory; the latter also wait or pause
    std::size_t discarded = 0;                // caches so far: damaged, foreign or refuted
  };
  [[nodiscard]] Counts counts() const;

 private:
  // What a cache is made from. Later ones are better.
  enum class Basis : std::uint8_t { none, key, constraints };
  struct Key;
  struct Running {
    const Key* key;
    std::uint64_t memory_bytes;
    std::stop_source stop;
  };

  static std::string name_of(const Key& key, Basis basis);
  base::Status use_stored(const Key& key, Basis basis) const;
  void discard_refuted(Key& key);
  void run(Key& key, Basis basis, const Constraints& constraints, const std::stop_token& shutdown);
  base::Status prepare(const Key& key, const Constraints& constraints, const Running& running);
  base::Status store_and_use(const Key& key, Basis basis, base::SharedBytes cache,
                             const std::stop_token& stop);
  // False if it was stopped.
  bool wait_for_idle_time(const std::stop_token& stop);
  void stop_if_memory_is_short();

  const Options options_;
  const std::uint64_t max_key_bytes_;
  const Ports ports_;

  mutable std::mutex mutex_;
  std::condition_variable_any idle_;
  std::map<std::string, std::shared_ptr<Key>> keys_;  // by id
  unsigned computations_ = 0;
  std::uint64_t computing_bytes_ = 0;
  std::optional<Running> running_;
  std::size_t discarded_ = 0;
  base::BackgroundThread background_;  // last: uses everything above
};

}  // namespace zkp::services::worker
