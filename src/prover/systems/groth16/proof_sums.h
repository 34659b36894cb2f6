#pragma once

#include "prover/job.h"
#include "prover/math/msm/runners/runner.h"
#include "prover/systems/groth16/blinding.h"
#include "prover/systems/groth16/quotient.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The MSMs of a proof. A prepared key computes C and H as one.
enum class ProofPhase : std::uint8_t { a, b, c, h, c_and_h };

// The points A, B and C of one proof while they are added up. This class passes the costly steps on
// to the runner and to quotient.h, and accounts for their progress, so that the provers in
// prove.h, prepared_proof.h and uniform_proof.h contain only the formulas.
class ProofSums {
 public:
  // REQUIRES: the arguments outlive this object.
  ProofSums(const ProvingKeyView& proving_key, const Job& proof_job, math::MsmRunner& runner);

  // Runs the functions that add the MSMs of A, B and C, at the same time if that is faster.
  // Parts that `are_small` always overlap, because they need little memory and keep few threads busy.
  base::Status run(math::MsmRunner::Part a, math::MsmRunner::Part b, math::MsmRunner::Part c,
                   bool are_small = false);
  // Gives the runner an MSM, which is `share` of the work of its phase.
  template <class Params>
  base::Status add(ProofPhase phase, math::Msm<Params> msm, double share = 1);
  base::Result<RowValues> rows(const RowFactors& factors);
  base::Result<std::shared_ptr<const QuotientValues>> quotient(RowValues rows, Quotient kind);
  // Lets the runner begin, after the last add() of a caller that has other long work to do.
  void start_msms() { runner_.start(); }

  const ProvingKeyView& key;
  const Job& job;
  base::Secret<Unblinded> points;  // They are complete once the runner has finished the MSMs.
  bool is_uniform = false;         // Whether the first step was that of uniform_proof.h.

 private:
  math::MsmRunner& runner_;
  ProgressMeter meter_;
};

// Returns whether A, B and C are computed concurrently. With a large key, each of them alone keeps
// a few threads busy, and computing one after the other needs less memory.
constexpr bool parts_overlap(std::uint64_t domain_size, std::size_t threads) {
  return domain_size < (1U << 16) || threads > 4;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
