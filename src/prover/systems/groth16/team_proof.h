#pragma once

#include <vector>

#include "prover/job/progress_meter.h"
#include "prover/msm/dispatcher.h"
#include "prover/systems/groth16/prepared_values.h"

namespace zkp::prover::groth16 {

// prove() in two steps, between which a team computes the MSMs. Both have its errors.
class TeamProof {
 public:
  // REQUIRES: the key, the witness and the team outlive this.
  TeamProof(const ProvingKeyView& key, const circuit::Witness& witness, ProveOptions options,
            msm::MsmDispatcher& team);

  // Starts the MSMs of the wires, computes the quotient meanwhile, and starts its MSM.
  base::Status start();
  // REQUIRES: the team has become idle after start().
  base::Result<Proof> finish();

 private:
  msm::OnFinished reporter(double work);
  template <class Params>
  void add_prepared(curve::JacobianPoint<Params>& total, const PreparedSum<Params>& sum,
                    const NumberedValues& values, double work);
  template <class Params>
  void add_wires(curve::JacobianPoint<Params>& total,
                 base::UnalignedSpan<curve::AffinePoint<Params>> points,
                 const std::optional<PreparedSum<Params>>& prepared, double work);
  void add_wires_of_c();

  const ProvingKeyView& key_;
  const circuit::Witness& witness_;
  const ProveOptions options_;
  msm::MsmDispatcher& team_;
  ProgressMeter meter_;
  base::Secret<Unblinded> sums_;
  // Scalars that the team reads.
  QuotientValues quotient_;
  std::vector<base::SecretVector<field::Uint256>> selected_;
};

}  // namespace zkp::prover::groth16
