#pragma once

#include <list>
#include <span>

#include "base/os/large_array.h"
#include "prover/curve/msm.h"
#include "prover/curve/msm_buffers.h"
#include "prover/job/progress_meter.h"
#include "prover/msm/dispatcher.h"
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
  // `total` coefficients will be committed to. REQUIRES: `job` and `team`, if any, outlive this.
  Committer(const ReferenceString& srs, const Job& job, std::size_t total,
            msm::MsmDispatcher* team = nullptr)
      : job_(job),
        srs_(srs),
        team_(team),
        meter_(job.progress, static_cast<double>(total)),
        buffers_(job.kernels) {}

  // Without the team. REQUIRES: there is a power for each coefficient. Error: cancelled.
  base::Result<G1Affine> commit(Interleaved parts);
  base::Result<G1Affine> commit(Elements polynomial) { return commit(Interleaved(&polynomial, 1)); }

  // The same with the team, if there is one. Then it must be started, and `out` is set by collect(),
  // when it is idle again.
  base::Status order(Interleaved parts, G1Affine& out);
  base::Status order(Elements polynomial, G1Affine& out) {
    return order(Interleaved(&polynomial, 1), out);
  }
  void collect();

 private:
  struct Order {
    Order(std::size_t size, G1Affine& its_out) : scalars(size), out(its_out) {}

    base::LargeArray<field::Uint256> scalars;
    curve::G1 sum = curve::G1::infinity();
    G1Affine& out;
  };

  const Job& job_;
  ReferenceString srs_;
  msm::MsmDispatcher* team_;
  ProgressMeter meter_;
  curve::MsmBuffers buffers_;
  std::list<Order> orders_;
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
