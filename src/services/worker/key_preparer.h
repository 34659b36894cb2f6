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

// Prepares frequently used proving keys: it precomputes a cache that makes their proofs faster
// (docs/PREPARED_KEYS.md). It prepares one key at a time, on a thread with the lowest priority, and
// stores the caches on disk beside the keys. Thread-safe.
class KeyPreparer {
 public:
  struct Options {
    unsigned after_proofs = 0;  // A key is prepared after this many proofs. 0 disables caches.
    // The preparation pauses while this many proofs or setups run, because they leave no core free.
    // A low priority is not enough, because all threads of a container have one CPU quota.
    unsigned pausing_computations = 1;
    std::uint64_t memory_bytes = 0;  // The limit for proofs, setups and the preparation together.
  };
  struct Dependencies {
    const prover::Prover& prover;
    ArtifactFiles& files;
    std::function<void()> on_key_grown;  // It runs when a key has got a cache, which takes memory.
  };
  // A key may use `max_key_bytes` together with its cache, or with its preparation. A cache that
  // the preparation replaces does not count, because the new one would stay smaller for ever.
  // REQUIRES: the objects in `deps` outlive this object.
  KeyPreparer(const Options& options, std::uint64_t max_key_bytes, Dependencies deps)
      : options_(options), max_key_bytes_(max_key_bytes), deps_(std::move(deps)) {}

  // What a circuit has for a cache besides its key. The constraints come from a built-in circuit,
  // an .r1cs file, or neither. The program is needed only for the witnesses of the references.
  struct Sources {
    std::optional<statement::Shape> built_in = {};
    std::string r1cs_digest = {};
    std::string program_digest = {}, references_digest = {};
    std::string circuit = {};  // The id of the circuit, which is no part of the id of its key.
  };
  // Returns the id under which a key is loaded for these sources. Each id has its own cache, so a
  // task only uses a cache that was made from its own sources. Otherwise one project could learn
  // about the inputs of another: a cache from forged constraints fails for some witnesses, and a
  // reference makes similar witnesses faster. REQUIRES: `digest` is a valid SHA-256 digest.
  [[nodiscard]] std::string id_of(const std::string& digest, const Sources& sources) const;
  static std::string digest_of(const std::string& id) { return id.substr(0, id.find('.')); }

  // Registers a key that has been loaded. If its cache is on disk, the key uses it from now on.
  void add(const std::string& digest, const Sources& sources, prover::LoadedFileRef file);
  // Unregisters a key that is evicted from memory, and stops its preparation.
  void drop(const std::string& id);
  // Deletes the cache that was made from all sources of this id. REQUIRES: the key was dropped.
  void remove_cache(const std::string& id) const;
  // Counts a finished proof, and queues the key's preparation if it is due. It does not wait.
  void count_proof(const std::string& digest, const Sources& sources);

  // Exists while a proof or setup runs. A preparation is stopped if there is no memory for both.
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
    // The numbers of keys in memory. `preparing` includes keys that are queued or paused.
    std::size_t prepared = 0, preparing = 0;
    std::size_t discarded = 0;  // The number of caches that were damaged or otherwise unusable.
  };
  [[nodiscard]] Counts counts() const;

 private:
  // What a cache is made from. Each basis includes the earlier ones, and gives a better cache.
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
  base::Status use_stored(const Key& key, Basis basis) const;
  void discard_refuted(Key& key);
  void give_up(Key& key, Basis basis, const base::Error& error) const;
  void run(Key& key, Basis basis, const Sources& sources, const std::stop_token& shutdown);
  base::Status prepare(const Key& key, Basis basis, const Sources& sources, const Running& running);
  base::Status store_and_use(const Key& key, Basis basis, base::SharedBytes cache,
                             const std::stop_token& stop);
  // Waits until a core is free. Returns false if `stop` is requested.
  bool wait_for_idle_time(const std::stop_token& stop);
  void stop_preparing(const Key& key);
  void stop_if_memory_is_short();

  const Options options_;
  const std::uint64_t max_key_bytes_;
  const Dependencies deps_;

  mutable std::mutex mutex_;
  std::condition_variable_any idle_;
  std::map<std::string, std::shared_ptr<Key>> keys_;  // The map's key is the result of id_of().
  unsigned computations_ = 0;
  std::uint64_t computing_bytes_ = 0;
  std::optional<Running> running_;
  std::size_t discarded_ = 0;
  base::BackgroundThread background_;  // The thread uses all other members, so it comes last.
};

}  // namespace zkp::services::worker
