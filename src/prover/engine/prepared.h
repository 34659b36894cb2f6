#pragma once

#include <cstdint>
#include <optional>

#include "base/shared_bytes.h"
#include "prover/engine/prove.h"

// The cache of a prepared key holds precomputed data that makes proofs faster, and the unrolled
// witness program (docs/PREPARED_KEYS.md). It has nothing from any proof, and is the same for all
// CPUs and backends. All functions here are thread-safe.
namespace zkp::prover::engine {

inline std::string cache_path_of(const std::string& key_path) { return key_path + ".prepared"; }

// Programs that prepare keys automatically do so after this many proofs.
inline constexpr unsigned kProofsBeforePreparing = 20;

struct Preparation {
  std::optional<base::ByteView> constraints = {};  // The .r1cs, for a faster cache in most cases.
  const WitnessProgram* program = nullptr;         // If set, the cache holds it in unrolled form.
  // Example witnesses. Proofs are faster the more their witnesses have in common with them. The
  // cache reveals them, so they must be public data that the user has named for this purpose.
  std::span<const circom::Witness> references = {};
  // The memory that prepare() may allocate. The cache takes at most half of this size.
  std::uint64_t memory_bytes = std::uint64_t{4} << 30;
  // Only `fastest` allows references. Such a cache serves only the proofs that ask for `fastest`.
  Timing timing = Timing::uniform;
};

// Checks that a witness can be a reference for this key, as prepare() does. It need not satisfy the
// circuit. Fails like check_size(), or with invalid_argument.
base::Status check_reference(const systems::LoadedKey& key, const circom::Witness& reference);

struct NewCache {
  base::SharedBytes file;
  // The predicted share of a proof's time that the references save, if its witness is like them.
  double saved_by_references = 0;
  // If the memory limit was too low to use the constraint system, this is a limit that has room
  // for it. Otherwise it is 0.
  std::uint32_t needed_mib = 0;
};

// Makes a cache, in the time of 10 to 300 proofs. If nothing helps or fits into the memory, the
// result is a valid cache that changes nothing. Progress is reported many times a second with the
// stage `key`. The callback may block, which pauses the work. The errors are:
//   conflict            The constraint system, the program or a reference is of another circuit.
//   invalid_argument    The constraint system or a reference is malformed, or the timing allows no
//                       references.
//   resource_exhausted  This machine has less memory than `preparation` allows, or the references
//                       need more than it allows.
//   cancelled           A stop was requested.
base::Result<NewCache> prepare(const systems::LoadedKey& key, const Preparation& preparation,
                               const Job& job);

// Returns a small uniform cache with LoadedKey::write_plan(), or nothing if that has nothing new.
// `digest` is that of the key's file.
std::optional<base::SharedBytes> cache_of_plan(const systems::LoadedKey& key,
                                               const circom::Digest& digest);

// A cache that matches its checksum.
class Cache {
 public:
  // Keeps `file`, or a copy if its address is not a multiple of 64. Fails with data_loss if the
  // file is damaged, is not a cache, or has an unknown version. See digest_of() for `evict`.
  static base::Result<Cache> read(base::SharedBytes file, unsigned threads = 0,
                                  circom::Evict evict = nullptr);

  using ReadFile = base::Result<base::SharedBytes> (*)(const std::string& path);
  static base::Result<base::SharedBytes> map_file(const std::string& path);
  // Reads the cache beside a key's file, if there is one. Fails like `read_file` and read().
  static base::Result<std::optional<Cache>> read_beside(const std::string& key_path,
                                                        unsigned threads, ReadFile read_file,
                                                        circom::Evict evict = nullptr);

  [[nodiscard]] base::ByteView bytes() const { return file_.bytes; }
  [[nodiscard]] const base::SharedBytes& file() const { return file_; }
  [[nodiscard]] Timing timing() const;
  // Fails with failed_precondition if proofs with this timing would leave the cache unused.
  base::Status check_serves(Timing wanted) const;
  // Makes later proofs of `key` use this cache. If the cache is damaged or belongs to another key,
  // this fails with data_loss and leaves the key unchanged.
  base::Status use_for(const systems::LoadedKey& key, unsigned threads = 0) const;
  // Makes full_prove() use the unrolled form of this program from the cache. Returns false if the
  // cache has no usable one for this program.
  bool use_for(const WitnessProgram& program) const;

  // Returns a reader of the key's part of this cache, for LoadedKey::use_cache(). The reader points
  // into the cache. Fails with data_loss if the cache belongs to another key.
  [[nodiscard]] base::Result<base::ArrayReader> part_of_key(base::ByteView zkey,
                                                            unsigned threads = 0,
                                                            circom::Evict evict = nullptr) const;
  // Does the same for the key with this digest.
  [[nodiscard]] base::Result<base::ArrayReader> part_of_key(const circom::Digest& digest) const;

 private:
  explicit Cache(base::SharedBytes file) : file_(std::move(file)) {}

  base::SharedBytes file_;
};

}  // namespace zkp::prover::engine
