#pragma once

#include <string>

#include "network/store/store.h"
#include "services/coordinator/circuit_book.h"

namespace zkp::services::coordinator {

// The leader's decision about a worker's proof.
struct ProofOpinion {
  enum class Verdict {
    valid,     // it proves what the task asks for
    settled,   // the task has ended or was removed: the proof is no longer needed
    rejected,  // it does not prove what the task asks for: `reason`
    no_key,    // a restored store has lost the key of its circuit
    unusable,  // no worker can complete this task: `reason`
  } verdict = Verdict::valid;
  std::string reason;
  statement::Proof proof;  // valid: in its canonical form
};

// Verifies the proof with the circuit's key, and compares its public signals with those that the
// gateway calculated from the inputs. The answer to a share is valid if it has the right form. An Error means that the store did not answer; it says nothing
// about the proof. Blocks; any thread.
base::Result<ProofOpinion> check_proof(const network::task::TaskId& task,
                                       const statement::Proof& proof, network::store::Store& store,
                                       CircuitBook& book);

}  // namespace zkp::services::coordinator
