#pragma once

#include <condition_variable>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "cluster/worker/background_work.h"

namespace zkp::cluster::worker {

// Prepares frequently used proving keys: it precomputes a cache that makes their proofs faster
// (docs/PREPARED_KEYS.md). It prepares one key at a time, with the projects taking turns
// (FairJobs), and stores the caches on disk beside the keys. Thread-safe.
class KeyPreparer {
 public:
  struct Options {
    unsigned after_proofs = 0;  // A key is prepared after this many proofs. 0 disables caches.
    // The preparation pauses while this many proofs or setups run, because they leave no core free.
    // A low priority is not enough, because all threads of a container have one CPU quota.
    unsigned pausing_computations = 1;
    // The worker's limit for proofs, setups, background work and loaded files together.
    std::uint64_t memory_bytes = UINT64_MAX;
  };
  // A key may use `max_key_bytes` together with its cache, or with its preparation. A cache that
  // the preparation replaces does not count, because the new one would stay smaller for ever.
  KeyPreparer(const Options& options, std::uint64_t max_key_bytes, BackgroundDependencies deps)
      : options_(options),
        max_key_bytes_(max_key_bytes),
        deps_(std::move(deps)),
        jobs_(deps_.on_work) {}

  // What a circuit has for a cache besides its key. The constraints come from a built-in circuit,
  // an .r1cs file, or neither. With the timing `fastest`, the program gives the witnesses of the
  // references. With `uniform`, there are no references, and it gives the ranges of the wires.
  struct Sources {
    std::optional<statement::Shape> built_in = {};
    std::string r1cs_digest = {};
    std::string program_digest = {}, references_digest = {};
    // The id of the circuit and the project of the task are no part of the id of a key.
    std::string circuit = {}, project = {};
    statement::Timing timing = statement::Timing::uniform;
  };
  // Returns the id under which a key is loaded for these sources. Each id has its own cache, so a
  // task only uses a cache that was made from its own sources. Otherwise one project could learn
  // about the inputs of another: a cache from forged constraints fails for some witnesses, and a
  // reference makes similar witnesses faster. REQUIRES: `digest` is a valid SHA-256 digest.
  [[nodiscard]] std::string id_of(const std::string& digest, const Sources& sources) const;
  static std::string digest_of(const std::string& id) { return id.substr(0, id.find('.')); }

  // Deletes the caches whose names belong to no id, such as those with a timing that is gone.
  static void remove_unusable_caches(const std::filesystem::path& folder);

  // Registers a key that has been loaded. If its cache is on disk, the key uses it from now on.
  void add(const std::string& digest, const Sources& sources, proofs::LoadedFileRef file);
  // Unregisters a key that is evicted from memory, and stops its preparation.
  void drop(const std::string& id);
  // Deletes the cache that was made from all sources of this id. REQUIRES: the key was dropped.
  void remove_cache(const std::string& id) const;
  // Counts a finished proof, and queues the key's preparation if it is due. It does not wait.
  void count_proof(const std::string& digest, const Sources& sources);

  struct CacheUse {
    bool has_cache = false, has_references = false;
  };
  // Returns what the proofs of a loaded key use now. It does not wait for any disk or preparation.
  [[nodiscard]] CacheUse cache_use(const std::string& digest, const Sources& sources) const;
  // Returns whether the key with this id maps the cache with this name.
  [[nodiscard]] bool maps(const std::string& id, const std::string& name) const;

  // Exists while a proof or setup runs. Background work is stopped if there is no memory for both.
  class Computation {
   public:
    Computation(KeyPreparer& preparer, std::uint64_t memory_bytes);
    ~Computation();
    Computation(const Computation&) = delete;
    Computation& operator=(const Computation&) = delete;

   private:
    KeyPreparer& preparer_;
    const MemoryBudget::Reservation reservation_;
  };

  struct Counts {
    // The numbers of keys in memory. `preparing` includes keys that are queued or paused.
    std::size_t prepared = 0, preparing = 0;
    std::size_t discarded = 0;  // The number of caches that were damaged or otherwise unusable.
  };
  [[nodiscard]] Counts counts() const;

 private:
  // What a cache is made from. Each basis includes the earlier ones, and gives a better cache.
  // The ranges from a program count as constraints.
  enum class Basis : std::uint8_t { none, key, constraints, references };
  struct Key;
  struct Running {
    const Key* key;
    std::uint64_t memory_bytes;
    std::stop_source stop;
  };

  static std::string name_of(const Key& key, Basis basis);
  // Returns the next best basis for which the key's circuit has the sources.
  static Basis basis_below(const Key& key, Basis basis);
  base::Status use_stored(const Key& key, Basis basis, const std::string& project) const;
  std::string discard_refuted(Key& key);
  void give_up(Key& key, Basis basis, const base::Error& error) const;
  void run(Key& key, Basis basis, const Sources& sources, const std::stop_token& shutdown);
  base::Status prepare(const Key& key, Basis basis, const Sources& sources, const Running& running);
  base::Status store_and_use(const Key& key, Basis basis, const std::string& project,
                             base::SharedBytes cache, const std::stop_token& stop);
  // Waits until a core is free. Returns false if `stop` is requested.
  bool wait_for_idle_time(const std::stop_token& stop);
  void stop_preparing(const Key& key);

  const Options options_;
  const std::uint64_t max_key_bytes_;
  const BackgroundDependencies deps_;

  mutable std::mutex mutex_;  // It is never held while the disk is used.
  std::condition_variable_any idle_;
  std::map<std::string, std::shared_ptr<Key>> keys_;  // The map's key is the result of id_of().
  unsigned computations_ = 0;
  std::optional<Running> running_;
  std::size_t discarded_ = 0;
  FairJobs jobs_;  // Its thread uses all other members, so it comes last.
};

}  // namespace zkp::cluster::worker
