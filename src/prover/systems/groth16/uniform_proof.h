#pragma once

#include <atomic>
#include <mutex>

#include "prover/math/msm/uniform/uniform_msm.h"
#include "prover/systems/groth16/prepared_values.h"

// The first step of a proof whose work is the same for every witness (docs/PREPARED_KEYS.md,
// "Uniform timing"). The sums, the errors and the second step are those of prove.h.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The MSMs of a proof, planned before any witness is known. It is immutable, and holds no secret.
class UniformPlan {
 public:
  // Takes the key's own points for the sums that `prepared` lacks. `ranges` may be empty.
  // REQUIRES: `prepared` has no baseline. It and the key outlive the result.
  static base::Result<UniformPlan> make(const ProvingKeyView& key, const PreparedKey& prepared,
                                        WireRanges ranges, const Job& job);

  // Returns whether the witness keeps the ranges and the linear constraints that this plan relies on.
  [[nodiscard]] bool suits(const circom::Witness& witness, const math::Kernels& kernels) const;
  [[nodiscard]] bool uses(const PreparedKey& prepared) const { return &prepared == prepared_; }
  // REQUIRES: suits(witness). This object stays until the runner has finished.
  base::Status begin_proof(ProofSums& sums, const circom::Witness& witness) const;

  [[nodiscard]] std::size_t memory_bytes() const;
  // Returns a prepared key without points, from which this plan can be made again at once. Returns
  // nothing if the plan was made from such a key, or from prepared points.
  [[nodiscard]] std::optional<NewPreparedKey> as_prepared_key() const;

 private:
  template <class Params>
  struct Part {
    math::UniformMsm<Params> msm;
    // The scalar of point i has the number numbers[i] (see ValueNumbers), or else first_number + i.
    std::span<const std::uint32_t> numbers;
    std::size_t first_number = 0;

    [[nodiscard]] std::size_t number_of(std::size_t i) const {
      return numbers.empty() ? first_number + i : numbers[i];
    }
  };
  template <class Params>
  using Sum = std::vector<Part<Params>>;
  template <class Params>
  class MaskedSum;

  UniformPlan(const PreparedKey& prepared, WireRanges ranges)
      : prepared_(&prepared), ranges_(std::move(ranges)) {}
  template <class Params>
  base::Result<Sum<Params>> plan_sum(
      const PreparedKey::Sum<math::AffinePoint<Params>>& tables,
      base::UnalignedSpan<math::AffinePoint<Params>> own_points, std::size_t first_number,
      const Job& job, const typename math::UniformMsm<Params>::Constants* known) const;

  [[nodiscard]] const PlanConstants* known_constants() const;

  const PreparedKey* prepared_;
  WireRanges ranges_;
  Sum<math::G1Params> a_, c_, h_;  // A prepared sum for C includes that for H.
  Sum<math::G2Params> b_;
};

// Makes the plans of one key when they are first needed, and keeps them. It is thread-safe.
class UniformPlans {
 public:
  // REQUIRES: the arguments outlive this object.
  explicit UniformPlans(const ProvingKeyView& key, const PreparedKey* prepared = nullptr)
      : key_(key), prepared_(prepared != nullptr ? *prepared : unprepared_) {}

  // Begins a proof with the plan for the ranges of the prepared key and of the job, and returns that
  // plan, which must stay until the runner has finished. A witness that breaks those ranges gets a
  // slower plan, which suits all values. REQUIRES: the prepared key has no baseline.
  base::Result<std::shared_ptr<const UniformPlan>> begin_proof(
      ProofSums& sums, const circom::Witness& witness) const;

  [[nodiscard]] std::size_t memory_bytes() const;
  // Returns as_prepared_key() of the latest plan.
  [[nodiscard]] std::optional<NewPreparedKey> latest_as_prepared_key() const;
  [[nodiscard]] bool were_ranges_broken() const { return were_ranges_broken_; }

 private:
  struct Entry {
    const PreparedKey* prepared;
    std::shared_ptr<const WireRanges> ranges;
    std::shared_ptr<const UniformPlan> plan = {};
  };
  base::Result<std::shared_ptr<const UniformPlan>> plan_for(Entry wanted, const Job& job) const;

  const ProvingKeyView& key_;
  const PreparedKey unprepared_ = {};
  const PreparedKey& prepared_;
  mutable std::mutex mutex_;
  mutable std::vector<Entry> entries_;
  mutable std::atomic<bool> were_ranges_broken_ = false;
};

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
