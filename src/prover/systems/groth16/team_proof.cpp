#include "prover/systems/groth16/team_proof.h"

#include <utility>

namespace zkp::prover::groth16 {

TeamProof::TeamProof(const ProvingKeyView& key, const circuit::Witness& witness,
                     ProveOptions options, msm::MsmDispatcher& team)
    : key_(key),
      witness_(witness),
      options_(std::move(options)),
      team_(team),
      meter_(options_.progress, work_of_proof(key)),
      sums_({curve::G1::from_affine(key.verifying.alpha1),
             curve::G2::from_affine(key.verifying.beta2), curve::G1::infinity()}) {}

msm::OnFinished TeamProof::reporter(double work) {
  return [this, work](double fraction) { meter_.add(work * fraction, "MSMs"); };
}

template <class Params>
void TeamProof::add_prepared(curve::JacobianPoint<Params>& total, const PreparedSum<Params>& sum,
                             const NumberedValues& values, double work) {
  const auto select = [&](std::span<const std::uint32_t> numbers) {
    return selected_.emplace_back(values.select(numbers)).reveal();
  };
  const bool has_table = !sum.table_numbers.empty();
  team_.add<Params>(total, sum.plain, select(sum.plain_numbers), reporter(has_table ? 0 : work));
  if (has_table) team_.add(total, sum.table, select(sum.table_numbers), reporter(work));
}

template <class Params>
void TeamProof::add_wires(curve::JacobianPoint<Params>& total,
                          base::UnalignedSpan<curve::AffinePoint<Params>> points,
                          const std::optional<PreparedSum<Params>>& prepared, double work) {
  if (prepared) return add_prepared(total, *prepared, {witness_.reveal()}, work);
  team_.add(total, points, witness_.reveal(), reporter(work));
}

void TeamProof::add_wires_of_c() {
  team_.add(sums_.reveal_mutable().c, key_.c, witness_.reveal().subspan(key_.public_count + 1),
            reporter(key_.wire_count));
}

base::Status TeamProof::start() {
  ZKP_CHECK(check_witness(key_, witness_));
  const PreparedKey nothing_prepared = {};
  const PreparedKey& prepared =
      options_.prepared != nullptr ? *options_.prepared : nothing_prepared;
  const double wires = key_.wire_count, domain = static_cast<double>(key_.domain_size());
  auto& [a, b, c] = sums_.reveal_mutable();
  add_wires(a, key_.a, prepared.a, wires);
  add_wires(b, key_.b2, prepared.b, wires * kG2Work);
  if (!prepared.c) add_wires_of_c();
  team_.start(msm::MsmDispatcher::Following::more);

  const backend::Kernels& kernels = options_.kernels;
  ZKP_TRY(RowValues rows, evaluate_rows(key_, witness_, kernels, options_.stop));
  const bool is_prepared =
      prefers_prepared_c(prepared, rows, witness_.reveal(), Values::witness, kernels);
  ZKP_TRY(quotient_,
          quotient_values(std::move(rows), is_prepared ? prepared.quotient : Quotient::coset,
                          kernels, options_.stop));
  meter_.add(kNttWork * domain, "quotient");
  if (is_prepared) {
    add_prepared(c, *prepared.c, {witness_.reveal(), quotient_.quotient(), quotient_.products()},
                 wires + domain);
  } else {
    if (prepared.c) add_wires_of_c();
    team_.add(c, key_.h, quotient_.quotient(), reporter(domain));
  }
  team_.start();
  return {};
}

base::Result<Proof> TeamProof::finish() {
  ProveTimings unwanted;
  return blinded(sums_.reveal(), key_, witness_, options_, unwanted);
}

}  // namespace zkp::prover::groth16
