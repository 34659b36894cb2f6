#include "prover/systems/groth16/proof_sums.h"

#include "prover/math/parallel/loops.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// The measured work for one point of an MSM in G2 and for one row of the quotient, relative to one
// point of an MSM in G1. The progress uses them as weights.
constexpr double kG2PointWork = 3;
constexpr double kQuotientRowWork = 0.5;

// How a phase appears in the progress.
struct Account {
  const char* name;
  double work_per_wire, work_per_row;
};
constexpr Account kAccounts[] = {{"MSM of A", 1, 0},
                                 {"MSM of B2", kG2PointWork, 0},
                                 {"MSM of C", 1, 0},
                                 {"MSM of H", 0, 1},
                                 {"MSM of C", 1, 1}};

}  // namespace

ProofSums::ProofSums(const ProvingKeyView& proving_key, const Job& proof_job,
                     math::MsmRunner& runner)
    : key(proving_key),
      job(proof_job),
      runner_(runner),
      meter_(job.progress, key.wire_count * (2 + kG2PointWork) +
                               double(key.domain_size()) * (1 + kQuotientRowWork)) {
  ZKP_ASSERT(key.wire_count > key.public_count);
  ZKP_ASSERT(key.a.size() == key.wire_count &&
             (key.b1.size() == 0 || key.b1.size() == key.wire_count));
  ZKP_ASSERT(key.b2.size() == key.wire_count && key.h.size() == key.domain_size());
  ZKP_ASSERT(key.c.size() == key.wire_count - key.public_count - 1);
}

base::Status ProofSums::run(math::MsmRunner::Part a, math::MsmRunner::Part b,
                            math::MsmRunner::Part c, bool are_small) {
  const math::MsmRunner::Part parts[] = {std::move(a), std::move(b), std::move(c)};
  return runner_.run_parts(
      parts, are_small || parts_overlap(key.domain_size(), math::parallel::thread_count()));
}

template <class Params>
base::Status ProofSums::add(ProofPhase phase, math::Msm<Params> msm, double share) {
  const Account& account = kAccounts[static_cast<std::size_t>(phase)];
  const double work = share * (account.work_per_wire * key.wire_count +
                               account.work_per_row * double(key.domain_size()));
  msm.on_progress = [this, work, &account](double fraction) {
    meter_.add(fraction * work, account.name);
  };
  return runner_.add(msm);
}
template base::Status ProofSums::add(ProofPhase, math::Msm<math::G1Params>, double);
template base::Status ProofSums::add(ProofPhase, math::Msm<math::G2Params>, double);

base::Result<RowValues> ProofSums::rows(const RowFactors& factors) {
  runner_.start_early();
  return evaluate_rows(key, factors, job.kernels, job.stop);
}

base::Result<std::shared_ptr<const QuotientValues>> ProofSums::quotient(RowValues rows,
                                                                        Quotient kind) {
  runner_.start_early();
  ZKP_TRY(auto values, quotient_values(std::move(rows), kind, key.h_basis, job.kernels, job.stop));
  meter_.add(kQuotientRowWork * double(key.domain_size()), "quotient");
  return std::make_shared<const QuotientValues>(std::move(values));
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
