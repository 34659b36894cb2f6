#include "prover/systems/groth16/uniform_proof.h"

#include <algorithm>
#include <atomic>

#include "prover/circom/constraints/wire_ranges.h"
#include "prover/math/parallel/loops.h"
#include "prover/systems/groth16/stopwatch.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

template <class Params>
base::Result<UniformPlan::Sum<Params>> UniformPlan::plan_sum(
    const PreparedKey::Sum<math::AffinePoint<Params>>& tables,
    base::UnalignedSpan<math::AffinePoint<Params>> own_points, std::size_t first_number,
    const Job& job) const {
  Sum<Params> sum;
  const auto add_part = [&](const typename math::UniformMsm<Params>::Points& points,
                            std::span<const std::uint32_t> numbers) -> base::Status {
    Part<Params>& part = sum.emplace_back(Part<Params>{{}, numbers, first_number});
    const auto range_of = [&](std::size_t i) {
      return part.number_of(i) < ranges_.size() ? ranges_[part.number_of(i)] : ValueRange{};
    };
    ZKP_TRY(part.msm, math::UniformMsm<Params>::plan(points, range_of, job));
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
  std::array<base::Status, 4> results;
  const auto fill = [&](auto& sum, const auto& tables, auto own_points,
                        std::size_t first_number) -> base::Status {
    ZKP_TRY(sum, plan.plan_sum(tables, own_points, first_number, job));
    return {};
  };
  math::parallel::invoke(
      [&] { results[0] = fill(plan.b_, prepared.b, key.b2, 0); },
      [&] { results[1] = fill(plan.c_, prepared.c, key.c, key.public_count + 1); },
      [&] {
        if (prepared.c.empty())
          results[2] = fill(plan.h_, prepared.c, key.h, ValueNumbers(key).quotient);
      },
      [&] { results[3] = fill(plan.a_, prepared.a, key.a, 0); });
  for (const base::Status& result : results) ZKP_CHECK(result);
  return plan;
}

bool UniformPlan::suits(const circom::Witness& witness, const math::Kernels& kernels) const {
  return math::are_in_ranges(witness.reveal(), ranges_) &&
         (prepared_->c.empty() ||
          suits_prepared_c(*prepared_, witness.reveal(), Values::witness, kernels));
}

base::Status UniformPlan::begin_proof(ProofSums& sums, const circom::Witness& witness) const {
  const ProvingKeyView& key = sums.key;
  const NumberedValues wires{ValueNumbers(key), witness.reveal()};
  Unblinded& proof = sums.points.reveal_mutable();
  proof = {math::G1::from_affine(key.verifying.alpha1), math::G2::from_affine(key.verifying.beta2),
           math::G1::infinity()};
  sums.is_uniform = true;

  base::SecretVector<math::MaskSeed> seeds(a_.size() + b_.size() + c_.size() + h_.size());
  for (math::MaskSeed& seed : seeds.reveal_mutable())
    seed = math::MaskSeed::random(sums.job.random);
  std::atomic<std::size_t> used_seeds = 0;
  const auto add = [&](Phase phase, auto& point, const auto& sum,
                       const NumberedValues& scalars) -> base::Status {
    for (const auto& part : sum) {
      const auto scalar_of = [&](std::size_t i) -> const math::Uint256& {
        return scalars.at(part.number_of(i));
      };
      Stopwatch stopwatch(sums.seconds_of(phase));
      ZKP_TRY(auto msm, part.msm.begin(point, scalar_of, seeds.reveal()[used_seeds++], sums.job));
      stopwatch.stop();
      ZKP_CHECK(sums.add(phase, std::move(msm), 1 / double(sum.size())));
    }
    return {};
  };
  const auto add_c = [&]() -> base::Status {
    const bool is_prepared = h_.empty();
    if (!is_prepared) ZKP_CHECK(add(Phase::c, proof.c, c_, wires));
    ZKP_TRY(RowValues rows, sums.rows({.a = wires.wires, .b = wires.wires, .skips_zeros = false}));
    ZKP_TRY(const auto h,
            sums.quotient(std::move(rows), is_prepared ? prepared_->quotient : Quotient::coset));
    const NumberedValues all{wires.first, wires.wires, h->quotient(), h->products()};
    return is_prepared ? add(Phase::c_and_h, proof.c, c_, all) : add(Phase::h, proof.c, h_, all);
  };
  return sums.run([&] { return add(Phase::a, proof.a, a_, wires); },
                  [&] { return add(Phase::b, proof.b, b_, wires); }, add_c);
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

std::size_t UniformPlans::memory_bytes() const {
  const std::scoped_lock lock(mutex_);
  std::size_t total = 0;
  for (const Entry& entry : entries_) total += entry.plan->memory_bytes();
  return total;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
