#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/os/file.h"
#include "base/result.h"
#include "base/secret.h"
#include "base/shared_bytes.h"
#include "prover/job.h"
#include "statement/proof_systems.h"
#include "statement/statement.h"

// The only part of the prover that workers use. It is implemented in proving/. The other services
// use checker.h instead.
namespace zkp::cluster::proofs {

// The files that a proof needs: the .zkey, and for a registered circuit its witness program.
enum class FileKind : std::uint8_t {
  key,
  program,
};

// How a program calculates witnesses. See Prover::unroll().
enum class ProgramMode : std::uint8_t {
  interpreted,
  unrolled,
  refuted,  // It has given another witness than the interpreter, and remains interpreted.
  graph,    // Its file is a witness graph, which is unrolled from the start.
};

// A key or a program in the form that proofs use. It is thread-safe.
class LoadedFile {
 public:
  virtual ~LoadedFile() = default;
  // Returns the memory in use, including a key's cache and mapped pages that the OS can reclaim.
  [[nodiscard]] virtual std::uint64_t memory_bytes() const = 0;
  // Returns whether the key's proof system supports caches of precomputed points (see make_cache).
  [[nodiscard]] virtual bool can_have_cache() const { return true; }
  // Returns whether the key dropped its cache after an invalid proof. No such proof is returned.
  [[nodiscard]] virtual bool has_refuted_cache() const { return false; }
  [[nodiscard]] virtual ProgramMode program_mode() const { return ProgramMode::interpreted; }
  // Estimates the further memory that a program takes while it calculates one witness.
  [[nodiscard]] virtual std::uint64_t running_bytes() const { return 0; }
};
using LoadedFileRef = std::shared_ptr<const LoadedFile>;

// Provides the files of one circuit. A proof asks only for those that it needs.
using GetFile = std::function<base::Result<LoadedFileRef>(FileKind kind, std::stop_token stop)>;

struct ProofTask {
  const statement::Statement& statement;
  // Decrypts the inputs. It is called right before the witness is calculated, so that they are
  // readable only for a short time.
  std::function<base::Result<base::SecretBytes>()> open_inputs;
  // If this .r1cs is given, the proof is returned only if its witness also satisfies it.
  std::optional<base::ByteView> constraints = {};
};

// The .r1cs and the .zkey of a development key. Whoever ran the setup could forge proofs.
struct NewKey {
  base::Bytes constraints, key;
  base::SecretBytes secrets = {};  // Checker::check_family_key() needs the secrets of the setup.
};

// The inputs that a circuit's owner has named as references (statement/references.h). The cache
// reveals their witnesses, so the inputs of a task must never get here.
struct References {
  base::ByteView program;                // The circuit's .wasm.
  std::vector<std::string_view> inputs;  // Each is a JSON text.
  // This is called for each reference that is left out. `why` contains none of its values.
  std::function<void(std::size_t index, std::string_view why)> on_unusable;
};

// What the cache of a key is made from (docs/PREPARED_KEYS.md). For most keys, the cache saves more
// time if the constraints are given, as the shape of a built-in circuit or as an .r1cs.
struct CacheTask {
  const LoadedFile& key;
  std::optional<statement::Shape> built_in = {};
  std::optional<base::ByteView> constraints = {};
  // The limit for the memory that make_cache() allocates. The cache takes at most half of it.
  std::uint64_t memory_bytes = 0;
  std::optional<References> references = {};  // Their calculation counts towards memory_bytes.
  statement::Timing timing = statement::Timing::uniform;  // References need `fastest`.
  // The .wasm, whose ranges of wires help uniform proofs. An unusable one is ignored.
  std::optional<base::ByteView> program = {};
};

// Implementations are thread-safe.
class Prover {
 public:
  virtual ~Prover() = default;

  // Returns a job with this prover's kernels, random numbers and time limit, for the calls below.
  [[nodiscard]] virtual prover::Job new_job() const = 0;
  // Returns the proof systems whose keys it can load.
  [[nodiscard]] virtual statement::ProofSystems proof_systems() const = 0;

  // Loads a file. The result may keep `file` instead of copying it. The error for an unusable file
  // has the subject `zkey` or `wasm`.
  virtual base::Result<LoadedFileRef> load(FileKind kind, base::MappedFile file) const = 0;

  // Calculates the witness, proves, and verifies the proof. `get_file` provides results of load().
  // The errors of open_inputs() and get_file() are passed on. Any other error has the subject that
  // is at fault: `inputs`, the witness `wtns`, the program `wasm`, the key `zkey`, or the `r1cs`.
  virtual base::Result<statement::JsonProof> prove(const ProofTask& task, const GetFile& get_file,
                                                   const prover::Job& job) const = 0;

  // Does the computation of prove() on a secret share of a witness (docs/PRIVATE_PROVING.md), with
  // the same errors. The answer is not a proof, and only the client can tell whether it is right.
  // Only Groth16 supports this, and other proof systems fail with invalid_argument.
  virtual base::Result<base::SecretBytes> prove_share(
      const std::function<base::Result<base::SecretBytes>()>& /*open_share*/,
      const GetFile& /*get_file*/, const prover::Job& /*job*/) const {
    return base::Error{base::ErrorCode::invalid_argument, "this proof system has no shares"};
  }

  // Makes a key for a built-in circuit. Fails with invalid_argument if there is no such circuit.
  virtual base::Result<NewKey> make_key(const statement::Shape& circuit,
                                        const prover::Job& job) const = 0;
  // Predicts the memory of make_key(). Returns 0 if that would fail at once.
  [[nodiscard]] virtual std::uint64_t setup_memory_bytes(
      const statement::Shape& /*circuit*/) const {
    return 0;
  }

  // Makes a cache with which the key's proofs are faster. The job's callbacks are called often, and
  // may block to pause the work, which takes no threads away from proofs. The errors are:
  //   conflict, invalid_argument  The constraints or the program do not belong to the key.
  //   failed_precondition         The proof system has no caches, or no reference can be used.
  //   resource_exhausted          Memory is short.
  //   deadline_exceeded           The witnesses of the references take too long together.
  //   cancelled                   A stop was requested.
  virtual base::Result<base::SharedBytes> make_cache(const CacheTask& /*task*/,
                                                     const prover::Job& /*job*/) const {
    return base::Error{base::ErrorCode::failed_precondition, "this proof system has no caches"};
  }

  // Makes later proofs of `key` use the cache. If the cache is damaged, or belongs to another key
  // or version, this fails with data_loss and leaves the key unchanged.
  virtual base::Status use_cache(const LoadedFile& /*key*/,
                                 const base::SharedBytes& /*cache*/) const {
    return base::Error{base::ErrorCode::data_loss, "this proof system has no caches"};
  }

  // Unrolls an interpreted program on this thread, which makes its witnesses many times faster.
  // Fails with too_large if that needs more than the memory of one witness, or more than
  // `memory_bytes` and twice its running_bytes(). Its other errors are cancelled, and
  // failed_precondition if the program cannot be unrolled.
  virtual base::Status unroll(const LoadedFile& /*program*/, std::uint64_t /*memory_bytes*/,
                              const std::stop_token& /*stop*/) const {
    return base::Error{base::ErrorCode::failed_precondition, "this prover unrolls no programs"};
  }
  // Unrolls a program for uniform proofs. Fails like WitnessProgram::make_uniform().
  virtual base::Status make_uniform(const LoadedFile& /*program*/,
                                    const std::stop_token& /*stop*/) const {
    return {};
  }
  // Returns the unrolled form of a program as a file. It is empty unless the mode is `unrolled`.
  [[nodiscard]] virtual base::Bytes export_unrolled(const LoadedFile& /*program*/) const {
    return {};
  }
  // Makes a program use a result of export_unrolled(). Fails with data_loss if it is damaged or has
  // another version. REQUIRES: this machine has exported it from the same .wasm, because it decides
  // what the witnesses are.
  virtual base::Status use_unrolled(const LoadedFile& /*program*/, base::ByteView /*file*/) const {
    return base::Error{base::ErrorCode::data_loss, "this prover unrolls no programs"};
  }
};

}  // namespace zkp::cluster::proofs
