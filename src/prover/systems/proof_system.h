#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/arrays.h"
#include "base/bytes.h"
#include "base/result.h"
#include "base/secret.h"
#include "prover/circom/witness.h"
#include "prover/job.h"
#include "prover/systems/flaws.h"
#include "prover/systems/private_proving.h"
#include "prover/systems/proof_verifier.h"
#include "statement/statement.h"

// What a proof system provides: keys, proofs and their verification. It gets witnesses, and knows
// nothing of inputs, programs, files on disk or threads. Each system has a folder beside this file,
// and is listed in engine/this_curve.cpp.
namespace zkp::prover::systems {

enum class CacheState : std::uint8_t {
  none,
  in_use,
  // The cache gave an invalid proof, or had wrong ranges. The caller got a proof made without it.
  // The key has dropped the cache, and the caller should delete the stored copy.
  refuted,
};

// What the key's part of a cache is made from. engine::Preparation describes the members.
struct KeyPreparation {
  std::optional<base::ByteView> constraints;
  std::span<const circom::Witness> references;
  std::uint64_t memory_bytes = 0;
  Timing timing = Timing::uniform;
  const WireRanges* ranges = nullptr;  // The ranges that the witness program shows, if any.

  // Returns the memory for reading the constraints and deriving data from them. With less than
  // that, they are only compared with the key.
  [[nodiscard]] std::uint64_t bytes_for_constraints() const {
    return constraints ? 3 * std::uint64_t{constraints->size()} : 0;
  }
};

// A proving key that was checked, and is ready for proofs. It is thread-safe. Proofs run on the
// threads of the calling oneTBB arena.
class LoadedKey {
 public:
  virtual ~LoadedKey() = default;

  [[nodiscard]] virtual std::uint32_t wire_count() const = 0;
  [[nodiscard]] virtual std::uint32_t public_count() const = 0;
  [[nodiscard]] virtual base::ByteView file() const = 0;
  // Returns the memory that the key takes, including its file and a cache that is in use.
  [[nodiscard]] virtual std::uint64_t memory_bytes() const = 0;
  [[nodiscard]] virtual std::string verification_key_json() const = 0;

  // Makes a proof and verifies it. REQUIRES: The witness has wire_count() values.
  //   invalid_argument, malformed, wtns       the values are not a witness
  //   failed_precondition, unsatisfied, wtns  the witness does not satisfy the circuit
  //   data_loss, malformed, zkey              the bytes of the key have changed
  //   cancelled                               job.stop was requested
  virtual base::Result<statement::JsonProof> prove(const circom::Witness& witness,
                                                   const Job& job) const = 0;

  // Returns an operator's answer to a secret share in private proving. It cannot be verified here.
  virtual base::Result<base::SecretBytes> prove_share(base::ByteView /*share*/,
                                                      const Job& /*job*/) const {
    return base::Error{base::ErrorCode::invalid_argument, "this proof system has no shares",
                       base::Reason::mismatch, base::Subject::wtns};
  }

  // Writes the key's part of a cache, with the errors of engine::prepare(), and returns
  // NewCache::saved_by_references. Fails with failed_precondition if this proof system has no caches.
  virtual base::Result<double> prepare(const KeyPreparation& preparation, const Job& job,
                                       base::ArrayWriter& out) const = 0;
  // Makes later proofs use the output of prepare(), which `part` reads from `cache`. Proofs stay
  // valid and zero-knowledge whatever it contains. Fails with data_loss if the part is malformed.
  virtual base::Status use_cache(base::ArrayReader part, base::SharedBytes cache) const = 0;
  [[nodiscard]] virtual CacheState cache_state() const = 0;

  // Writes the key's part of a small cache, which has what the latest uniform proof has derived from
  // the key and the ranges. Returns false, and writes nothing, if there is nothing new to keep.
  virtual bool write_plan(base::ArrayWriter& /*out*/) const { return false; }
  // Returns whether a witness has ever been outside the ranges of its job.
  [[nodiscard]] virtual bool were_ranges_broken() const { return false; }
  // Returns the ranges that follow from the constraints. Fails if those are not the key's, or if the
  // proof system has no use for ranges.
  virtual base::Result<WireRanges> ranges_of_constraints(base::ByteView /*r1cs*/,
                                                         const Job& /*job*/) const {
    return base::Error{base::ErrorCode::failed_precondition, "this proof system uses no ranges"};
  }
};

// What a key says about its circuit.
struct KeyFacts {
  std::string verification_key_json;
  std::uint64_t wire_count = 0, public_count = 0, constraint_count = 0;
  // The estimated peak memory of a worker that makes one proof.
  std::uint64_t proof_memory_bytes = 0;
};

// The .r1cs and the .zkey of a circuit.
struct KeyFiles {
  std::optional<base::ByteView> constraints;
  base::ByteView key;
  // An optional callback for each part of a file that has been read, to release its memory.
  std::function<void(base::ByteView part)> evict = {};
};

// A proof system over one curve. Its setup and its ceremony are in tools/key_setup.h, so that
// libzkp does not link them. It has no state, and is thread-safe. Unless a comment says otherwise,
// each function fails with invalid_argument for a malformed file or one of another system or curve.
class ProofSystem {
 public:
  virtual ~ProofSystem() = default;

  // Files name a system by the member "protocol" of JSON, or by a number in a .zkey's section 1.
  [[nodiscard]] virtual std::string_view name() const = 0;
  [[nodiscard]] virtual std::uint32_t zkey_protocol() const = 0;

  // Returns false if the system is not defined over its curve, as FFLONK over BLS12-381. It then
  // refuses all files.
  [[nodiscard]] virtual bool is_available() const { return true; }

  // Checks a key and loads it. A key whose proofs would not hide the witness is refused.
  // REQUIRES: `zkey` outlives the result.
  virtual base::Result<std::unique_ptr<const LoadedKey>> load_key(base::ByteView zkey) const = 0;
  // Does the same, but may skip the subgroups, which take longer than a proof. For a key that
  // load_key() has accepted before, it may skip all lists of points. Proofs are still valid and
  // hide the witness. If snarkjs verifies the key, each valid witness gives a proof.
  virtual base::Result<std::unique_ptr<const LoadedKey>> load_key_for_one_proof(
      base::ByteView zkey, bool /*was_loaded_before*/) const {
    return load_key(zkey);
  }
  // Checks, in less memory than a proof takes, that a key is complete and belongs to the constraint
  // system. The subject of an error is the r1cs or the zkey. The check can be cancelled.
  virtual base::Result<KeyFacts> check_key(const KeyFiles& files, const Job& job) const = 0;
  // Compares only the constraints, as far as the key shows them. That takes a small part of a proof's
  // time. It fails with the reason `mismatch` if the key was made for other constraints.
  virtual base::Status check_made_for(base::ByteView r1cs, base::ByteView zkey,
                                      const Job& job) const = 0;
  // public_count() and verification_key_json() check only a key's header and its sections' sizes.
  virtual base::Result<std::uint32_t> public_count(base::ByteView zkey) const = 0;
  virtual base::Result<std::string> verification_key_json(base::ByteView zkey) const = 0;
  // Reads the verification key from a .zkey that lacks all sections which it does not need. The
  // JavaScript client passes such an excerpt, because a key may not fit into its memory.
  virtual base::Result<std::string> verification_key_json_from_excerpt(base::ByteView) const = 0;
  // Finds the flaws that make a key unsafe. It reads only a few pages of each file.
  virtual base::Result<Flaws> find_flaws(const KeyEvidence& evidence) const = 0;

  // Reads a verification key in any notation, and returns it as snarkjs exports it.
  virtual base::Result<std::string> normalize_verification_key(std::string_view json) const = 0;
  virtual base::Result<std::shared_ptr<const ProofVerifier>> verifier(
      std::string_view verification_key_json, const VerifierOptions& options) const = 0;
  // Checks without a key that a proof is well-formed, and that its points are in their groups.
  virtual base::Status check_proof_points(std::string_view proof_json) const = 0;
  // Returns the arguments for the contract of tools/solidity/contract.h.
  virtual base::Result<std::string> solidity_calldata(const statement::JsonProof& proof) const = 0;

  // Returns the client's side of private proving, or null if the system has none.
  [[nodiscard]] virtual const PrivateProving* private_proving() const { return nullptr; }
};

inline base::Error unsatisfied_witness() {
  return {base::ErrorCode::failed_precondition, "the witness does not satisfy the circuit",
          base::Reason::unsatisfied, base::Subject::wtns};
}

// The message that refuses a PLONK proof of an old snarkjs, which has the JSON member "eval_r".
inline constexpr const char* kProofBeforeSnarkjs07 =
    "snarkjs 0.6 or older made this proof, with a version of PLONK that only its own verifier and "
    "contract accept. Prove again with the same key, and export the contract again";

}  // namespace zkp::prover::systems
