#include "prover/systems/groth16/at_once.h"

#include "prover/math/msm/runners/thread_runner.h"
#include "prover/systems/groth16/proof_sums.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// REQUIRES: the runner computes each MSM at once.
base::Status add_up(ProofSums& sums, const circom::Witness& values, Values kind,
                    const PreparedKey* prepared) {
  if (prepared == nullptr) return begin_proof(sums, values, kind);
  ZKP_TRY(const ProofPlan plan, plan_proof(sums.key, *prepared, values, kind, sums.job));
  return begin_proof(sums, plan);
}

}  // namespace

base::Result<Proof> prove_at_once(const ProvingKeyView& key, const circom::Witness& witness,
                                  const Job& job, const Variant& variant) {
  math::ThreadMsmRunner runner(job);
  ProofSums sums(key, job, runner);
  ZKP_CHECK(add_up(sums, witness, Values::witness, variant.prepared));
  return finish_proof(sums, witness, variant.fixed_blinding);
}

base::Result<base::Secret<Proof>> prove_share(const ProvingKeyView& key,
                                              const circom::Witness& share, const Job& job,
                                              const PreparedKey* prepared) {
  math::ThreadMsmRunner runner(job);
  ProofSums sums(key, job, runner);
  ZKP_CHECK(add_up(sums, share, Values::share, prepared));
  const auto& [a, b, c] = sums.points.reveal();
  return base::Secret<Proof>({a.to_affine(), b.to_affine(), c.to_affine()});
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
