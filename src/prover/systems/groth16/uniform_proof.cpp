#include "prover/systems/groth16/uniform_proof.h"

#include <algorithm>

#include "prover/circom/constraints/wire_ranges.h"
#include "prover/math/parallel/loops.h"
#include "prover/systems/groth16/proof_sums.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

template <class Params>
base::Result<UniformPlan::Sum<Params>> UniformPlan::plan_sum(
    const PreparedKey::Sum<math::AffinePoint<Params>>& tables,
    base::UnalignedSpan<math::AffinePoint<Params>> own_points, std::size_t first_number,
    const Job& job, const typename math::UniformMsm<Params>::Constants* known) const {
  Sum<Params> sum;
  const auto add_part = [&](const typename math::UniformMsm<Params>::Points& points,
                            std::span<const std::uint32_t> numbers) -> base::Status {
    Part<Params>& part = sum.emplace_back(Part<Params>{{}, numbers, first_number});
    const auto range_of = [&](std::size_t i) {
      return part.number_of(i) < ranges_.size() ? ranges_[part.number_of(i)] : ValueRange{};
    };
    ZKP_TRY(part.msm, math::UniformMsm<Params>::plan(points, range_of, job, known));
    return {};
  };
  if (tables.empty()) ZKP_CHECK(add_part(own_points, {}));
  for (const auto& columns : tables) {
    ZKP_CHECK(
        add_part(math::PointTable<Params>{columns.points, columns.row_bits}, columns.numbers));
  }
  return sum;
}

base::Result<UniformPlan> UniformPlan::make(const ProvingKeyView& key, const PreparedKey& prepared,
                                            WireRanges ranges, const Job& job) {
  ZKP_ASSERT(!prepared.baseline && ranges.size() <= key.wire_count);
  UniformPlan plan(prepared, std::move(ranges));
  const PlanConstants* const known = plan.known_constants();
  std::array<base::Status, 4> results;
  const auto fill = [&](auto& sum, const auto& tables, auto own_points, std::size_t first_number,
                        auto constants) -> base::Status {
    ZKP_TRY(sum, plan.plan_sum(tables, own_points, first_number, job,
                               known != nullptr ? &(known->*constants) : nullptr));
    return {};
  };
  math::parallel::invoke(
      [&] { results[0] = fill(plan.b_, prepared.b, key.b2, 0, &PlanConstants::b); },
      [&] {
        results[1] = fill(plan.c_, prepared.c, key.c, key.public_count + 1, &PlanConstants::c);
      },
      [&] {
        if (prepared.c.empty())
          results[2] =
              fill(plan.h_, prepared.c, key.h, ValueNumbers(key).quotient, &PlanConstants::h);
      },
      [&] { results[3] = fill(plan.a_, prepared.a, key.a, 0, &PlanConstants::a); });
  for (const base::Status& result : results) ZKP_CHECK(result);
  return plan;
}

const PlanConstants* UniformPlan::known_constants() const {
  const auto& constants = prepared_->plan_constants;
  return constants && ranges_ == prepared_->ranges ? &*constants : nullptr;
}

std::optional<NewPreparedKey> UniformPlan::as_prepared_key() const {
  const bool has_points = !prepared_->a.empty() || !prepared_->b.empty() || !prepared_->c.empty();
  if (has_points || known_constants() != nullptr) return std::nullopt;
  NewPreparedKey made;
  made.timing = Timing::uniform;
  made.ranges = ranges_;
  made.plan_constants = {a_[0].msm.constants(), c_[0].msm.constants(), h_[0].msm.constants(),
                         b_[0].msm.constants()};
  return made;
}

bool UniformPlan::suits(const circom::Witness& witness, const math::Kernels& kernels) const {
  return math::are_in_ranges(witness.reveal(), ranges_) &&
         (prepared_->c.empty() ||
          suits_prepared_c(*prepared_, witness.reveal(), Values::witness, kernels));
}

// A sum of one proof, with fresh masks for each of its parts.
template <class Params>
class UniformPlan::MaskedSum {
 public:
  MaskedSum(const Sum<Params>& parts, ProofPhase phase, math::JacobianPoint<Params>& point,
            ProofSums& sums)
      : parts_(parts), phase_(phase), point_(point), sums_(sums), seeds_(parts.size()) {
    for (auto& seed : seeds_) seed = math::draw_mask_seed(sums.job.random);
  }

  base::Status add_masked_terms(const NumberedValues& values) const {
    for (std::size_t i = 0; i < parts_.size(); ++i) {
      auto msm =
          parts_[i].msm.masked_terms(point_, scalars_of(parts_[i], values), seeds_[i].reveal());
      ZKP_CHECK(sums_.add(phase_, std::move(msm), 1 / double(parts_.size())));
    }
    return {};
  }
  base::Status add_rest(const NumberedValues& wires) const {
    for (std::size_t i = 0; i < parts_.size(); ++i) {
      ZKP_CHECK(parts_[i].msm.add_rest(point_, scalars_of(parts_[i], wires), seeds_[i].reveal(),
                                       sums_.job));
    }
    return {};
  }
  [[nodiscard]] bool is_small() const {
    constexpr std::size_t kMaxTerms = 1 << 12;
    return std::ranges::all_of(
        parts_, [](const Part<Params>& part) { return part.msm.masked_count() <= kMaxTerms; });
  }

 private:
  static auto scalars_of(const Part<Params>& part, const NumberedValues& values) {
    return [&](std::size_t i) -> const math::Uint256& { return values.at(part.number_of(i)); };
  }

  const Sum<Params>& parts_;
  ProofPhase phase_;
  math::JacobianPoint<Params>& point_;
  ProofSums& sums_;
  std::vector<base::Secret<math::MaskSeed>> seeds_;
};

base::Status UniformPlan::begin_proof(ProofSums& sums, const circom::Witness& witness) const {
  const ProvingKeyView& key = sums.key;
  const NumberedValues wires{ValueNumbers(key), witness.reveal()};
  Unblinded& proof = sums.points.reveal_mutable();
  proof = {math::G1::from_affine(key.verifying.alpha1), math::G2::from_affine(key.verifying.beta2),
           math::G1::infinity()};
  sums.is_uniform = true;

  const bool is_prepared = h_.empty();
  const MaskedSum<math::G1Params> a(a_, ProofPhase::a, proof.a, sums);
  const MaskedSum<math::G2Params> b(b_, ProofPhase::b, proof.b, sums);
  const MaskedSum<math::G1Params> c(c_, is_prepared ? ProofPhase::c_and_h : ProofPhase::c, proof.c,
                                    sums);
  const MaskedSum<math::G1Params> h(h_, ProofPhase::h, proof.c, sums);
  const auto add_c = [&]() -> base::Status {
    if (!is_prepared) ZKP_CHECK(c.add_masked_terms(wires));
    ZKP_TRY(RowValues rows, sums.rows({.a = wires.wires, .b = wires.wires, .skips_zeros = false}));
    ZKP_TRY(const auto values,
            sums.quotient(std::move(rows), is_prepared ? prepared_->quotient : Quotient::coset));
    return (is_prepared ? c : h)
        .add_masked_terms({wires.first, wires.wires, values->quotient(), values->products()});
  };
  ZKP_CHECK(sums.run([&] { return a.add_masked_terms(wires); },
                     [&] { return b.add_masked_terms(wires); }, add_c,
                     a.is_small() && b.is_small()));

  // The rest comes last, so that web workers have the masked terms to work on meanwhile.
  sums.start_msms();
  std::array<base::Status, 3> results;
  math::parallel::invoke([&] { results[0] = b.add_rest(wires); },
                         [&] {
                           results[1] = c.add_rest(wires);
                           if (results[1].ok()) results[1] = h.add_rest(wires);
                         },
                         [&] { results[2] = a.add_rest(wires); });
  for (const base::Status& result : results) ZKP_CHECK(result);
  return {};
}

std::size_t UniformPlan::memory_bytes() const {
  std::size_t total = ranges_.size() * sizeof(ValueRange);
  for (const auto* sum : {&a_, &c_, &h_}) {
    for (const auto& part : *sum) total += part.msm.memory_bytes();
  }
  for (const auto& part : b_) total += part.msm.memory_bytes();
  return total;
}

base::Result<std::shared_ptr<const UniformPlan>> UniformPlans::begin_proof(
    ProofSums& sums, const circom::Witness& witness) const {
  const Job& job = sums.job;
  ZKP_CHECK(check_values(key_, witness, Values::witness));
  ZKP_TRY(auto plan, plan_for({&prepared_, job.ranges}, job));
  if (!plan->suits(witness, job.kernels)) {
    were_ranges_broken_ = true;
    ZKP_TRY(plan, plan_for({&unprepared_, nullptr}, job));
  }
  ZKP_CHECK(plan->begin_proof(sums, witness));
  return plan;
}

// The mutex is free while a plan is made, so that no proof waits where it cannot be cancelled.
base::Result<std::shared_ptr<const UniformPlan>> UniformPlans::plan_for(Entry wanted,
                                                                        const Job& job) const {
  constexpr std::size_t kMaxEntries = 4;
  const auto find = [&] {
    return std::ranges::find_if(entries_, [&](const Entry& entry) {
      return entry.prepared == wanted.prepared && entry.ranges == wanted.ranges;
    });
  };
  std::unique_lock lock(mutex_);
  if (const auto found = find(); found != entries_.end()) return found->plan;
  lock.unlock();
  WireRanges ranges = wanted.prepared->ranges;
  if (wanted.ranges && wanted.ranges->size() == key_.wire_count)
    circom::narrow(ranges, *wanted.ranges);
  ZKP_TRY(UniformPlan plan, UniformPlan::make(key_, *wanted.prepared, std::move(ranges), job));
  wanted.plan = std::make_shared<const UniformPlan>(std::move(plan));
  lock.lock();
  if (find() == entries_.end()) entries_.push_back(wanted);
  if (entries_.size() > kMaxEntries) entries_.erase(entries_.begin());
  return wanted.plan;
}

std::optional<NewPreparedKey> UniformPlans::latest_as_prepared_key() const {
  const std::scoped_lock lock(mutex_);
  if (entries_.empty()) return std::nullopt;
  return entries_.back().plan->as_prepared_key();
}

std::size_t UniformPlans::memory_bytes() const {
  const std::scoped_lock lock(mutex_);
  std::size_t total = 0;
  for (const Entry& entry : entries_) total += entry.plan->memory_bytes();
  return total;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
