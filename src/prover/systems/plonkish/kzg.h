#pragma once

#include <list>
#include <map>
#include <mutex>
#include <span>

#include "prover/job.h"
#include "prover/math/msm/uniform/uniform_msm.h"
#include "prover/systems/plonkish/polynomial.h"

// This header implements KZG commitments (Kate, Zaverucha, Goldberg 2010): p commits as p(tau) G1.
namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

using math::G1Affine;
using math::G2Affine;

// The structured reference string, as it is stored in a .ptau or a .zkey.
struct ReferenceString {
  base::UnalignedSpan<G1Affine> powers;  // tau^i G1
  G2Affine tau;                          // tau G2
};

// Returns whether the points are the powers of one tau, with an error probability of at most
// 2^-220, at the cost of one commitment. The only error is `cancelled`.
// REQUIRES: the points are in their groups, and there are at least two powers.
base::Result<bool> are_powers_of_tau(const ReferenceString& srs, const Job& job);

// Keeps a key's plans for commitments with Timing::uniform. The blinding changes only a few
// coefficients, so without masks a column of zeros would take almost no time. It is thread-safe.
class UniformCommitments {
 public:
  using Plan = math::UniformMsm<math::G1Params>;

  // Returns the plan for these first powers of the key. The only error is `cancelled`.
  base::Result<const Plan*> plan_for(base::UnalignedSpan<G1Affine> powers, const Job& job) const;

 private:
  mutable std::mutex mutex_;
  mutable std::map<std::size_t, Plan> by_size_;
};

// Makes the commitments of a job, and reports them as its progress. It is not thread-safe.
class Committer {
 public:
  // `total` is the number of coefficients in all commitments, for the progress.
  // REQUIRES: `job`, `msms` and the optional `uniform` outlive the committer.
  Committer(const ReferenceString& srs, const Job& job, std::size_t total, math::MsmRunner& msms,
            const UniformCommitments* uniform = nullptr)
      : srs_(srs),
        job_(job),
        msms_(msms),
        uniform_(uniform),
        meter_(job.progress, static_cast<double>(total)) {}

  // Gives the MSM of a commitment to the runner. collect() sets `out`. The only error is
  // `cancelled`. REQUIRES: the reference string has a power for each coefficient.
  base::Status commit(Interleaved parts, G1Affine& out);
  base::Status commit(Elements polynomial, G1Affine& out) {
    return commit(Interleaved(&polynomial, 1), out);
  }
  // Sets `out` for each earlier call of commit(). REQUIRES: the runner has finished the MSMs.
  void collect();

 private:
  ReferenceString srs_;
  const Job& job_;
  math::MsmRunner& msms_;
  const UniformCommitments* uniform_;
  ProgressMeter meter_;
  // Each entry has the sum of an MSM, and the place for it in affine form.
  std::list<std::pair<math::G1, G1Affine*>> pending_;
};

struct ScaledPoint {
  G1Affine point;
  Fr factor;
};
// Computes an MSM of a few points.
G1Affine sum_of(std::span<const ScaledPoint> multiples);

// Returns whether product = tau * point. Verifying an opening comes down to this check.
bool is_tau_times(const G1Affine& point, const G1Affine& product, const G2Affine& tau);

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
