#include "prover/math/msm/uniform/uniform_msm.h"

#include <bit>
#include <optional>

#include "base/os/large_pages.h"
#include "base/secret.h"
#include "prover/math/msm/uniform/bit_sums.h"
#include "prover/math/msm/uniform/masks.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/complete_point.h"
#include "prover/math/random/chacha.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

constexpr std::size_t kTermsPerTask = 4096;

// Returns value - min modulo r, in standard form. Its time depends only on `min`.
Uint256 above(std::int32_t min, const Uint256& value) {
  if (min == 0) return value;
  const Fr magnitude{{static_cast<std::uint64_t>(std::abs(min))}};
  return (min < 0 ? Fr{value} + magnitude : Fr{value} - magnitude).limb;
}

std::uint64_t spread_of(const ValueRange& range) {
  return static_cast<std::uint64_t>(range.max - range.min);
}

std::shared_ptr<base::SecretVector<Uint256>> masked_scalars(std::span<const std::uint32_t> indices,
                                                            ScalarOf scalar_of, const Fr& factor) {
  auto scalars =
      std::make_shared<base::SecretVector<Uint256>>(base::large_vector<Uint256>(indices.size()));
  std::optional<Masks> masks;
  base::call_and_wipe_stack([&] { masks.emplace(indices.size(), factor); });
  parallel::for_chunks(indices.size(), kTermsPerTask, [&](std::size_t begin, std::size_t end) {
    base::call_and_wipe_stack([&] {
      for (std::size_t i = begin; i < end; ++i) {
        scalars->reveal_mutable()[i] = masks->applied(i, scalar_of(indices[i]));
      }
    });
  });
  return scalars;
}

// Returns by how much each scalar exceeds the lower end of its range.
base::SecretVector<std::uint16_t> offsets_in_ranges(std::span<const std::uint32_t> indices,
                                                    std::span<const std::int16_t> minimums,
                                                    ScalarOf scalar_of) {
  base::SecretVector<std::uint16_t> offsets(indices.size());
  parallel::for_chunks(indices.size(), kTermsPerTask, [&](std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      offsets.reveal_mutable()[i] =
          static_cast<std::uint16_t>(above(minimums[i], scalar_of(indices[i]))[0]);
    }
  });
  return offsets;
}

}  // namespace

base::Secret<MaskSeed> draw_mask_seed(base::Random& random) {
  base::Secret<MaskSeed> seed;
  base::call_and_wipe_stack([&] {
    std::array<std::uint8_t, kMaskSeedBytes> bytes;
    random.fill(bytes);
    seed.reveal_mutable() = {ChaCha(bytes).draw_scalar(),
                             base::load_le<std::uint64_t>(&bytes[ChaCha::kSeedBytes])};
  });
  return seed;
}

bool are_in_ranges(std::span<const Uint256> values, std::span<const ValueRange> ranges) {
  std::uint64_t outside = 0;
  for (std::size_t i = 0; i < ranges.size(); ++i) {
    if (!ranges[i].is_known()) continue;
    const Uint256 offset = above(ranges[i].min, values[i]);
    outside |= offset[1] | offset[2] | offset[3] | std::uint64_t{offset[0] > spread_of(ranges[i])};
  }
  return outside == 0;
}

template <class Params>
base::UnalignedSpan<AffinePoint<Params>> UniformMsm<Params>::first_row() const {
  const auto* const table = std::get_if<PointTable<Params>>(&points_);
  if (table == nullptr) return std::get<0>(points_);
  return table->points.first(table->column_count());
}

template <class Params>
base::Result<UniformMsm<Params>> UniformMsm<Params>::plan(
    const Points& points, base::FunctionRef<ValueRange(std::size_t)> range_of, const Job& job,
    const Constants* known) {
  UniformMsm made;
  made.points_ = points;
  const auto row = made.first_row();
  std::array<std::vector<std::uint32_t>, 17> by_bits;
  std::vector<std::uint32_t> shifted;
  std::vector<Uint256> shifts;
  for (std::uint32_t i = 0; i < row.size(); ++i) {
    if (row[i].is_infinity()) continue;
    const ValueRange range = range_of(i);
    if (!range.is_known()) {
      made.masked_.push_back(i);
      continue;
    }
    by_bits[static_cast<std::size_t>(std::bit_width(spread_of(range)))].push_back(i);
    if (range.min == 0) continue;
    shifted.push_back(i);
    shifts.push_back(above(-range.min, {}));
  }
  made.counts_.resize(by_bits.size() - 1);
  for (std::size_t bit = made.counts_.size(); bit-- > 0;) {
    for (const std::uint32_t i : by_bits[bit + 1]) {
      made.short_.push_back(i);
      made.minimums_.push_back(range_of(i).min);
    }
    made.counts_[bit] = made.short_.size();
  }
  if (known != nullptr) {
    made.constants_ = *known;
    return made;
  }
  ZKP_TRY(made.constants_.sum_of_pattern,
          Masks(made.masked_.size(), Fr::one()).times(row, made.masked_, job));
  made.constants_.sum_of_minimums = JacobianPoint<Params>::infinity();
  if (!shifted.empty()) {
    ZKP_TRY(made.constants_.sum_of_minimums,
            msm(row, shifts, job.kernels, {.stop = job.stop, .indices = shifted}));
  }
  return made;
}

template <class Params>
Msm<Params> UniformMsm<Params>::masked_terms(JacobianPoint<Params>& sum, ScalarOf scalar_of,
                                             const MaskSeed& seed) const {
  const auto scalars = masked_scalars(masked_, scalar_of, seed.factor);
  return {.sum = sum,
          .points = masked_.empty() ? Points() : points_,
          .scalars = scalars->reveal(),
          .on_progress = [](double /*fraction*/) {},
          .scalars_owner = scalars,
          .columns = masked_};
}

template <class Params>
base::Status UniformMsm<Params>::add_rest(JacobianPoint<Params>& sum, ScalarOf scalar_of,
                                          const MaskSeed& seed, const Job& job) const {
  base::Secret<AffinePoint<Params>> sum_of_masks;
  const auto multiply_pattern = [&] {
    if (masked_.empty()) return;
    using Complete = CompletePoint<Params>;
    sum_of_masks.reveal_mutable() =
        Complete::sum_of({{Complete(constants_.sum_of_pattern), seed.factor}}).to_affine();
  };
  base::Status added;
  const auto add_short_terms = [&] {
    const auto offsets = offsets_in_ranges(short_, minimums_, scalar_of);
    added = add_bit_by_bit(sum, first_row(), {short_, offsets.reveal(), counts_}, seed.start, job);
  };
  parallel::invoke(add_short_terms, [&] { base::call_and_wipe_stack(multiply_pattern); });
  ZKP_CHECK(added);
  sum = sum + (constants_.sum_of_minimums + -sum_of_masks.reveal());
  return {};
}

template class UniformMsm<G1Params>;
template class UniformMsm<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
