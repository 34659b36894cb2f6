#include "prover/systems/groth16/prepared_proof.h"

#include "prover/systems/groth16/prepared_values.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// The prepared sums multiply `wires`, and begin with `constants`, the sums for the baseline.
class PreparedSums {
 public:
  PreparedSums(ProofSums& sums, const ProofPlan& plan)
      : sums_(sums),
        plan_(plan),
        wires_(plan.difference ? plan.difference->reveal() : plan.values.reveal()),
        constants_(plan.difference ? prepared_.baseline->constants : Baseline::Constants{}) {}

  base::Status add_a() {
    proof_.a = math::G1::from_affine(key_.verifying.alpha1) + constants_.a;
    if (prepared_.a.empty())
      return sums_.add<math::G1Params>(ProofPhase::a, {proof_.a, key_.a, wires_});
    return add(ProofPhase::a, proof_.a, prepared_.a, {ValueNumbers(key_), wires_});
  }

  base::Status add_b() {
    proof_.b = math::G2::from_affine(key_.verifying.beta2) + constants_.b;
    if (prepared_.b.empty())
      return sums_.add<math::G2Params>(ProofPhase::b, {proof_.b, key_.b2, wires_});
    return add(ProofPhase::b, proof_.b, prepared_.b, {ValueNumbers(key_), wires_});
  }

  // One choice is not in the plan, because it needs the rows, which A and B should not wait for:
  // with many long products, the points of Quotient::domain are slower than the coset.
  base::Status add_c() {
    if (!plan_.uses_prepared_c) return add_c_on_coset(std::nullopt);
    const BaselineRows baseline = plan_.difference ? prepared_.baseline->rows : BaselineRows::none;
    ZKP_TRY(std::optional<RowValues> rows, sums_.rows({includes_a(baseline) ? wires_ : values_,
                                                       includes_b(baseline) ? wires_ : values_}));
    if (prepared_.quotient != Quotient::domain ||
        count_long_products(*rows, sums_.job.kernels) <= prepared_.max_long_products) {
      return add_prepared_c(*std::move(rows));
    }
    if (baseline != BaselineRows::none) rows.reset();
    return add_c_on_coset(std::move(rows));
  }

 private:
  base::Status add_prepared_c(RowValues rows) {
    proof_.c = math::G1::from_affine(constants_.c);
    ZKP_TRY(const auto h, sums_.quotient(std::move(rows), prepared_.quotient));
    NumberedValues scalars{ValueNumbers(key_), wires_, h->quotient(), h->products()};
    if (plan_.difference || prepared_.without_baseline.empty()) {
      return add(ProofPhase::c_and_h, proof_.c, prepared_.c, scalars);
    }
    ZKP_CHECK(add(ProofPhase::c_and_h, proof_.c, prepared_.without_baseline, scalars, 0.5));
    scalars.wires = {};
    return add(ProofPhase::c_and_h, proof_.c, prepared_.c, scalars, 0.5);
  }

  // Computes C without prepared_.c. `rows` are those of the values, if they are already known.
  base::Status add_c_on_coset(std::optional<RowValues> rows) {
    // The constant of the baseline belongs to prepared_.c, unless that is missing.
    const bool has_constant = prepared_.c.empty();
    const std::span<const math::Uint256> wires = has_constant ? wires_ : values_;
    proof_.c = has_constant ? math::G1::from_affine(constants_.c) : math::G1::infinity();
    if (!prepared_.falls_back_to_coset) {
      ZKP_CHECK(sums_.add<math::G1Params>(
          ProofPhase::c, {proof_.c, key_.c, wires.subspan(key_.public_count + 1)}));
    }
    if (!rows) {
      ZKP_TRY(rows, sums_.rows({values_, values_}));
    }
    ZKP_TRY(const auto h, sums_.quotient(*std::move(rows), Quotient::coset));
    if (prepared_.falls_back_to_coset) {
      return add(ProofPhase::c_and_h, proof_.c, prepared_.without_baseline,
                 {ValueNumbers(key_), wires, h->quotient()});
    }
    return sums_.add<math::G1Params>(
        ProofPhase::h,
        {.sum = proof_.c, .points = key_.h, .scalars = h->quotient(), .scalars_owner = h});
  }

  // Each ColumnGroup of a prepared sum is one MSM. They count as equal parts of the progress.
  template <class Params>
  base::Status add(ProofPhase phase, math::JacobianPoint<Params>& point,
                   const PreparedKey::Sum<math::AffinePoint<Params>>& tables,
                   const NumberedValues& scalars, double share = 1) {
    for (const auto& columns : tables) {
      const auto selection = std::make_shared<const Selection>(scalars.select(columns.numbers));
      const math::Msm<Params> msm{
          .sum = point,
          .points = math::PointTable<Params>{columns.points, columns.row_bits},
          .scalars = selection->scalars.reveal(),
          .scalars_owner = selection,
          .columns = selection->columns.reveal(),
          .is_rarely_used = columns.is_rarely_used};
      ZKP_CHECK(sums_.add(phase, msm, share / double(tables.size())));
    }
    return {};
  }

  ProofSums& sums_;
  const ProofPlan& plan_;
  const ProvingKeyView& key_ = sums_.key;
  const PreparedKey& prepared_ = plan_.prepared;
  Unblinded& proof_ = sums_.points.reveal_mutable();
  const std::span<const math::Uint256> values_ = plan_.values.reveal(), wires_;
  const Baseline::Constants constants_;
};

}  // namespace

base::Result<ProofPlan> plan_proof(const ProvingKeyHeader& key, const PreparedKey& prepared,
                                   const circom::Witness& values, Values kind, const Job& job) {
  ZKP_CHECK(check_values(key, values, kind));
  auto difference = difference_from_baseline(prepared, values.reveal());
  const bool uses_prepared_c = (difference || !prepared.falls_back_to_coset) &&
                               suits_prepared_c(prepared, values.reveal(), kind, job.kernels);
  return ProofPlan{prepared, values, std::move(difference), uses_prepared_c};
}

base::Status begin_proof(ProofSums& sums, const ProofPlan& plan) {
  PreparedSums parts(sums, plan);
  return sums.run([&] { return parts.add_a(); }, [&] { return parts.add_b(); },
                  [&] { return parts.add_c(); });
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
