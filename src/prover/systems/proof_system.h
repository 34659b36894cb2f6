#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/arrays.h"
#include "base/bytes.h"
#include "base/result.h"
#include "base/secret.h"
#include "prover/circuit/constraint_system.h"
#include "prover/job/job.h"
#include "prover/verifier.h"
#include "statement/statement.h"

// What a proof system provides: keys, proofs and their verification. It gets witnesses, and knows
// nothing of inputs, programs, files on disk or threads. Each one has a folder beside this file,
// and a line in engine/systems.cpp.
namespace zkp::prover {

enum class CacheState : std::uint8_t {
  none,
  in_use,
  // The cache gave an invalid proof, and the key alone a valid one, which the caller got. The key has
  // dropped the cache. Whoever stores it should remove it.
  refuted,
};

// A proving key that was checked, and is ready for proofs. Any thread. Proofs run on the threads
// of the calling tbb arena.
class LoadedKey {
 public:
  virtual ~LoadedKey() = default;

  [[nodiscard]] virtual std::uint32_t wire_count() const = 0;
  [[nodiscard]] virtual std::uint32_t public_count() const = 0;
  [[nodiscard]] virtual base::ByteView file() const = 0;
  // Including the file, and a cache that is in use.
  [[nodiscard]] virtual std::uint64_t memory_bytes() const = 0;
  [[nodiscard]] virtual std::string verification_key_json() const = 0;

  // Returns only a proof that it has verified. REQUIRES: the witness has wire_count() values.
  //   invalid_argument     this is no witness
  //   failed_precondition  the witness does not satisfy the circuit
  //   data_loss            the bytes of the key have changed
  //   cancelled
  virtual base::Result<statement::Proof> prove(const circuit::Witness& witness,
                                               const Job& job) const = 0;

  // See Prover::prove_share().
  virtual base::Result<base::SecretBytes> prove_share(base::ByteView /*share*/,
                                                      const Job& /*job*/) const {
    return base::Error{base::ErrorCode::invalid_argument, "this proof system has no shares"};
  }

  // The key's part of a cache. Arguments and errors: see engine/prepared.h. failed_precondition: this
  // proof system has no caches.
  virtual base::Status prepare(std::optional<base::ByteView> constraints,
                               std::uint64_t memory_bytes, const Job& job,
                               base::ArrayWriter& out) const = 0;
  // Reads that part, which is the rest of `cache`, for the proofs that begin from now on. Whatever
  // it contains, they stay valid and zero-knowledge. Error: data_loss.
  virtual base::Status use_cache(base::ArrayReader part, base::SharedBytes cache) const = 0;
  [[nodiscard]] virtual CacheState cache_state() const = 0;
};

// What a key says about its circuit.
struct KeyFacts {
  std::string verification_key_json;
  std::uint64_t wire_count = 0, public_count = 0, constraint_count = 0;
  std::uint64_t proof_memory_bytes = 0;  // estimated peak of a worker that makes one proof
};

struct KeyFiles {
  std::optional<base::ByteView> constraints;  // .r1cs
  base::ByteView key;                         // .zkey
  // Gets each part of a file after it was read, so that its memory can be released; may be empty.
  std::function<void(base::ByteView part)> forget = {};
};

// Of the verifiers that share it. `waiting` proofs have no verdict yet.
struct BatchCounters {
  std::atomic<std::size_t> waiting = 0, verified = 0, batches = 0;
};

// REQUIRES: what this refers to outlives the verifier.
struct VerifierOptions {
  const backend::Kernels& kernels;
  base::Random& random;
  // If set, proofs that arrive together may be verified as one batch.
  BatchCounters* batches = nullptr;
};

// Has no state. Any thread.
class ProofSystem {
 public:
  virtual ~ProofSystem() = default;

  // How files name it: "protocol" in JSON, and section 1 of a .zkey.
  [[nodiscard]] virtual std::string_view name() const = 0;
  [[nodiscard]] virtual std::uint32_t zkey_protocol() const = 0;

  // Refuses a key whose proofs would not hide the witness: invalid_argument.
  // REQUIRES: `zkey` outlives the result.
  virtual base::Result<std::unique_ptr<const LoadedKey>> load_key(base::ByteView zkey) const = 0;
  // Checks, in less memory than a proof takes, that a key is complete and belongs to the constraint system.
  // Errors: invalid_argument, whose subject is the r1cs or the zkey; cancelled.
  virtual base::Result<KeyFacts> check_key(const KeyFiles& files, const Job& job) const = 0;
  // From the beginning of a key, without the checks of the rest. invalid_argument.
  virtual base::Result<std::string> verification_key_json(base::ByteView zkey) const = 0;
  // Reads the verification key from a .zkey that lacks all sections which it does not need. The
  // JavaScript client passes such an excerpt, because a key may not fit into its memory.
  virtual base::Result<std::string> verification_key_json_from_excerpt(base::ByteView) const = 0;

  // invalid_argument: this is not a verification key.
  virtual base::Result<std::shared_ptr<const Verifier>> verifier(
      std::string_view verification_key_json, const VerifierOptions& options) const = 0;
  // The arguments for the contract of solidity/contract.h. invalid_argument: this is not a proof.
  virtual base::Result<std::string> solidity_calldata(const statement::Proof& proof) const = 0;
};

}  // namespace zkp::prover
