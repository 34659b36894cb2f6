#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string_view>

#include "base/bytes.h"
#include "base/os/file.h"
#include "base/result.h"
#include "base/secret.h"
#include "base/shared_bytes.h"
#include "statement/proof_systems.h"
#include "statement/statement.h"

// What workers need of the prover. They use no other part of it. Implementation:
// proving/. What the other services need: checker.h.
namespace zkp::prover {

// A file of a circuit that proofs need.
enum class FileKind : std::uint8_t {
  key,      // .zkey
  program,  // .wasm: the witness program of a registered circuit
};

// Such a file in the form that proofs use. Any thread.
class LoadedFile {
 public:
  virtual ~LoadedFile() = default;
  // Including a key's cache, and the pages of mapped files, which the kernel frees when memory is
  // short.
  [[nodiscard]] virtual std::uint64_t memory_bytes() const = 0;
  // Whether the proof system of this key has caches.
  [[nodiscard]] virtual bool can_have_cache() const { return true; }
  // Whether this key has dropped its cache, because that gave an invalid proof. No task got it.
  [[nodiscard]] virtual bool has_refuted_cache() const { return false; }
};
using LoadedFileRef = std::shared_ptr<const LoadedFile>;

// The files of one circuit. A proof asks only for those that it needs.
using GetFile = std::function<base::Result<LoadedFileRef>(FileKind kind, std::stop_token stop)>;

// The steps of a proof, in order.
enum class Stage : std::uint8_t { queued, key, program, witness, proof };
const char* name_of(Stage stage);

struct ProveOptions {
  unsigned threads = 1;
  std::stop_token stop = {};
  // Called when a stage begins (fraction 0) and while it lasts, from one thread at a time. May be
  // empty.
  std::function<void(Stage stage, double fraction)> progress = {};
};

// What a task asks for.
struct ProofTask {
  const statement::Statement& statement;
  // Decrypts the inputs. Called right before the witness is calculated, so that they are readable
  // for a short time only.
  std::function<base::Result<base::SecretBytes>()> open_inputs;
};

// The files of a new key. Whoever ran the set-up could forge proofs.
struct NewKey {
  base::Bytes constraints, key;  // .r1cs, .zkey
};

// What the cache of a key is made from (docs/PREPARED_KEYS.md). With the circuit's constraints, most
// keys gain more.
struct CacheTask {
  const LoadedFile& key;
  std::optional<statement::Shape> built_in = {};   // has the constraints of the catalogue
  std::optional<base::ByteView> constraints = {};  // .r1cs of another circuit
  std::uint64_t memory_bytes = 0;  // that may be allocated; the cache has at most half of it
};

// Any thread.
class Prover {
 public:
  virtual ~Prover() = default;

  // The chosen CPU kernels: "avx512ifma".
  [[nodiscard]] virtual std::string_view kernels() const = 0;
  // Those whose keys it can load.
  [[nodiscard]] virtual statement::ProofSystems proof_systems() const = 0;

  // The loaded file may keep `file`, and use it in place. invalid_argument, failed_precondition: what
  // is wrong with the file; resource_exhausted: memory.
  virtual base::Result<LoadedFileRef> load(FileKind kind, base::MappedFile file) const = 0;

  // Calculates the witness, proves, and verifies the proof. `get_file` gives files that load()
  // made. An error of open_inputs() or get_file() is returned, before the stage `witness`. The
  // meaning of an error depends on the stage in which it occurred:
  //   invalid_argument     witness, proof: the inputs do not fit the circuit
  //   failed_precondition  witness, proof: the inputs do not satisfy the circuit
  //   internal             key, program and constraint system are not those of one circuit
  //   resource_exhausted   memory
  //   cancelled            by options.stop
  virtual base::Result<statement::Proof> prove(const ProofTask& task, const GetFile& get_file,
                                               const ProveOptions& options) const = 0;

  // The same computation for a share of a witness (docs/PRIVATE_PROVING.md). Returns an answer, which is
  // no proof: only the client can tell whether it is right. Errors: see prove(). Another proof system
  // than Groth16 has no shares: invalid_argument.
  virtual base::Result<base::SecretBytes> prove_share(
      const std::function<base::Result<base::SecretBytes>()>& /*open_share*/,
      const GetFile& /*get_file*/, const ProveOptions& /*options*/) const {
    return base::Error{base::ErrorCode::invalid_argument, "this proof system has no shares"};
  }

  // Makes a key for a circuit that comes with the network. invalid_argument: there is no such
  // circuit.
  virtual base::Result<NewKey> make_key(const statement::Shape& circuit,
                                        const ProveOptions& options) const = 0;

  // Makes a cache with which the key's proofs are faster. options.progress is called often. It may
  // block, which takes no threads away from proofs.
  //   conflict, invalid_argument  the constraints are not those of the key
  //   failed_precondition         the proof system has no caches
  //   cancelled                   by options.stop
  virtual base::Result<base::SharedBytes> make_cache(const CacheTask& /*task*/,
                                                     const ProveOptions& /*options*/) const {
    return base::Error{base::ErrorCode::failed_precondition, "this proof system has no caches"};
  }

  // Proofs of `key` that begin from now on use the cache. data_loss: it is damaged, of another key
  // or of another version; then the key is unchanged.
  virtual base::Status use_cache(const LoadedFile& /*key*/,
                                 const base::SharedBytes& /*cache*/) const {
    return base::Error{base::ErrorCode::data_loss, "this proof system has no caches"};
  }
};

}  // namespace zkp::prover
