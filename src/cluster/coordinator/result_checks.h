#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/coordinator/circuit_lookup.h"
#include "cluster/coordinator/scheduler/effects.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

// How the leader checks the proofs and the keys that workers send.
namespace zkp::cluster::coordinator {

struct ProofCheckResult {
  enum class Verdict {
    valid,       // The proof proves what the task asks for.
    not_needed,  // The task has ended or was removed, so the proof is no longer needed.
    rejected,    // The proof does not prove what the task asks for. `reason` says why.
    no_key,      // The store was restored, and has lost the key of the circuit.
    unusable,    // No worker can complete this task. `reason` says why.
  } verdict = Verdict::valid;
  std::string reason;
  statement::JsonProof proof;  // If the proof is valid, this is its canonical form.
};

// A worker's proof, and what the store knows about its task.
struct ProofCheck {
  task::AttemptRef ref;
  task::WorkerId worker;
  statement::JsonProof proof;
  std::optional<task::Stages> stages = {};
  // The task and its expected signals, or nullopt if the proof is no longer needed.
  std::optional<store::TaskStore::Unfinished> requested;
  // The circuit's verifier, or not_found if it has no key, or data_loss if its record is damaged.
  base::Result<std::shared_ptr<const prover::systems::Verifier>> verifier = base::Error{};
};

// Reads the tasks and keys against which the proofs are checked. An error does not mean that a
// proof is wrong. Blocks, and is thread-safe. REQUIRES: the proofs belong to different tasks.
base::Result<std::vector<ProofCheck>> load_checks(const std::vector<scheduler::Verify>& proofs,
                                                  store::TaskStore& store, CircuitLookup& lookup);

// Verifies the proof with the circuit's key, and compares its public signals with those that the
// gateway calculated from the inputs. In private proving, the answer to a secret share counts as
// valid if it is well-formed. Blocks, and is thread-safe.
ProofCheckResult check_proof(const ProofCheck& check);

// The digests of the files that a worker has made for a built-in circuit.
struct SetupDigests {
  std::string r1cs_digest, zkey_digest;
  std::string_view secrets;  // The secrets of the setup show that the key is right.
};

// Validates the files that a worker has published, down to each point of the key, and returns the
// circuit's record. Fails with unavailable if a file cannot be read at present; any other error
// says what is wrong with the files. Can block for seconds. Thread-safe.
base::Result<store::Circuit> check_setup(const statement::CircuitId& circuit,
                                         const SetupDigests& files, const proofs::Checker& checker,
                                         store::ArtifactStore& artifacts);

}  // namespace zkp::cluster::coordinator
