#pragma once

#include <span>

#include "prover/curve/msm.h"
#include "prover/curve/msm_buffers.h"
#include "prover/job/progress_meter.h"
#include "prover/systems/plonkish/polynomial.h"

// Polynomial commitments (Kate, Zaverucha, Goldberg 2010): the commitment to p is p(tau) G1.
namespace zkp::prover::plonkish {

using curve::G1Affine;
using curve::G2Affine;

// The structured reference string, as a .ptau or a .zkey has it.
struct ReferenceString {
  base::UnalignedSpan<G1Affine> powers;  // tau^i G1
  G2Affine tau;                          // tau G2
};

// Whether the points are what they claim to be, up to a chance of 2^-220. Takes one commitment.
// REQUIRES: they are in their groups, and there are two powers. Error: cancelled.
base::Result<bool> are_powers_of_tau(const ReferenceString& srs, const Job& job);

// Makes the commitments of a job, and reports them as its progress. One caller at a time.
class Committer {
 public:
  // `total` coefficients will be committed to. REQUIRES: `job` outlives this.
  Committer(const ReferenceString& srs, const Job& job, std::size_t total)
      : job_(job),
        srs_(srs),
        meter_(job.progress, static_cast<double>(total)),
        buffers_(job.kernels) {}

  // REQUIRES: there is a power for each coefficient. Error: cancelled.
  base::Result<G1Affine> commit(Interleaved parts);
  base::Result<G1Affine> commit(Elements polynomial) { return commit(Interleaved(&polynomial, 1)); }

 private:
  const Job& job_;
  ReferenceString srs_;
  ProgressMeter meter_;
  curve::MsmBuffers buffers_;
};

struct Multiple {
  G1Affine point;
  Fr factor;
};
// For a few points.
G1Affine sum_of(std::span<const Multiple> multiples);

// Whether product = tau * point. Each proof of an opening comes down to this.
bool is_tau_times(const G1Affine& point, const G1Affine& product, const G2Affine& tau);

}  // namespace zkp::prover::plonkish
