#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/shared_bytes.h"
#include "prover/engine/prove.h"

// The cache of a prepared key: what makes its proofs faster, and the unrolled witness program
// (docs/PREPARED_KEYS.md). It has no secrets, and is the same for all CPUs and backends. Any thread.
namespace zkp::prover::engine {

// Returns the path where the cache of a key is looked for.
inline std::string cache_path_of(const std::string& key_path) { return key_path + ".prepared"; }

// Whoever prepares keys unasked does so after this many proofs.
inline constexpr unsigned kProofsBeforePreparing = 20;

struct Preparation {
  std::optional<base::ByteView> constraints = {};  // .r1cs; with it, most keys gain more
  const WitnessProgram* program = nullptr;         // is unrolled; see Cache::use_for()
  // What prepare() may allocate. The cache has at most half of it.
  std::uint64_t memory_bytes = std::uint64_t{4} << 30;
};

// Makes a cache, in the time of 10 to 200 proofs. If nothing pays or fits into the memory, it is
// a valid cache that changes nothing. Progress has the stage `key`, and is reported many times a
// second. The callback may block, which pauses the work.
//   conflict            the constraint system or the program is of another circuit
//   invalid_argument    the constraint system is malformed
//   resource_exhausted  this machine has less memory than that
//   cancelled           soon after the request
base::Result<base::SharedBytes> prepare(const LoadedKey& key, const Preparation& preparation,
                                        const Options& options);

// A cache that was checked against its checksum, and so is as prepare() made it.
class Cache {
 public:
  // Keeps `file`, or a copy if its address is no multiple of 64.
  // data_loss: it is damaged, no cache, or of another version. The message says which.
  static base::Result<Cache> read(base::SharedBytes file, unsigned threads = 0);

  using ReadFile = base::Result<base::SharedBytes> (*)(const std::string& path);
  static base::Result<base::SharedBytes> map_file(const std::string& path);
  // Reads the cache beside a key's file, if there is one. The errors are those of `read_file` and
  // of read().
  static base::Result<std::optional<Cache>> read_beside(const std::string& key_path,
                                                        unsigned threads,
                                                        ReadFile read_file = map_file);

  [[nodiscard]] base::ByteView bytes() const { return file_.bytes; }
  // Proofs of `key` that begin from now on use this cache; see LoadedKey::cache_state().
  // data_loss: it is of another key, or damaged. Then the key is unchanged.
  base::Status use_for(const LoadedKey& key, unsigned threads = 0) const;
  // The same for the witnesses of full_prove(). False if the cache does not have this program. It has
  // none that cannot be unrolled, and none whose steps could change an input unnoticed: see
  // witness::Program::Trust::foreign.
  bool use_for(const WitnessProgram& program) const;

  // The argument of LoadedKey::use_cache(), with the errors of use_for(). It refers to this cache.
  [[nodiscard]] base::Result<base::ArrayReader> part_of_key(base::ByteView zkey,
                                                            unsigned threads = 0) const;

 private:
  explicit Cache(base::SharedBytes file) : file_(std::move(file)) {}

  base::SharedBytes file_;
};

}  // namespace zkp::prover::engine
