#pragma once

#include <memory>
#include <optional>

#include "prover/math/msm/runners/thread_runner.h"
#include "prover/systems/proof_system.h"

// Every proof system makes its proofs in steps, between which an MsmRunner finishes their MSMs. The
// same prover thus works with threads and with web workers, which it cannot wait for.
namespace zkp::prover::systems::inline ZKP_CURVE {

class ProofInProgress {
 public:
  virtual ~ProofInProgress() = default;

  // Runs the next step. The last step returns the proof, and the others return nullopt. Fails like
  // LoadedKey::prove(). After an error, the runner must drop its MSMs.
  // REQUIRES: The runner has finished the MSMs of the previous step.
  virtual base::Result<std::optional<statement::JsonProof>> resume() = 0;
};

// The base class of every proof system's LoadedKey.
class StepwiseKey : public LoadedKey {
 public:
  // Starts a proof. REQUIRES: The key and the arguments outlive the result.
  virtual std::unique_ptr<ProofInProgress> begin_proof(const circom::Witness& witness,
                                                       const Job& job,
                                                       math::MsmRunner& msms) const = 0;

  base::Result<statement::JsonProof> prove(const circom::Witness& witness,
                                           const Job& job) const final {
    math::ThreadMsmRunner msms(job);
    const std::unique_ptr<ProofInProgress> steps = begin_proof(witness, job, msms);
    while (true) {
      ZKP_TRY(auto proof, steps->resume());
      if (proof) return *std::move(proof);
    }
  }
};

}  // namespace zkp::prover::systems::inline ZKP_CURVE
