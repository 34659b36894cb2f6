#pragma once

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <span>
#include <vector>

#include "base/random.h"
#include "prover/backend/kernels.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::prover {

// Verifies proofs by one key. Proofs that arrive while others are being verified wait, and are then
// verified as one batch, which takes a tenth of the time for each. Any thread.
class BatchVerifier {
 public:
  // Of all keys. `waiting` proofs have no verdict yet.
  struct Counters {
    std::atomic<std::size_t> waiting = 0, verified = 0, batches = 0;
  };
  // REQUIRES: random, kernels and counters outlive this.
  BatchVerifier(groth16::PreparedVerifyingKey key, base::Random& random,
                const backend::Kernels& kernels, Counters& counters)
      : key_(std::move(key)), random_(random), kernels_(kernels), counters_(counters) {}

  [[nodiscard]] const groth16::VerifyingKey& key() const { return key_.key; }

  // Blocks until this proof is verified. An invalid proof in a batch does not affect the verdicts
  // of the others.
  groth16::Verdict verify(std::span<const field::Fr> public_signals, const groth16::Proof& proof);

 private:
  struct Waiting {
    groth16::Statement statement;
    std::optional<groth16::Verdict> verdict;
  };
  std::vector<groth16::Verdict> verify_each(std::span<const groth16::Statement> batch);

  const groth16::PreparedVerifyingKey key_;
  base::Random& random_;
  const backend::Kernels& kernels_;
  Counters& counters_;

  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<Waiting*> waiting_;
  bool busy_ = false;  // a caller is verifying a batch
};

}  // namespace zkp::prover
