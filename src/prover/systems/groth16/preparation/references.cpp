#include "prover/systems/groth16/preparation/references.h"

#include <algorithm>

#include "base/heap_sort.h"
#include "prover/math/msm/msm_scalars.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using math::Uint256;
using WireValues = std::span<const Uint256>;

// Unused levels or slots of a circuit all compute the same values, so padding repeats. A value that
// depends on the inputs rarely occurs more often than this in one witness.
constexpr std::size_t kMaxRepeatsOfData = 4;
// Two references agree in half of their random bits. So a short value counts as constant only if
// the references agree in this many neighbouring wires.
constexpr std::size_t kNeighbours = 64;

// Counts how often each value occurs in all references together.
class Repeats {
 public:
  explicit Repeats(std::span<const WireValues> references) {
    hashes_.reserve(references.size() * references[0].size());
    for (const WireValues reference : references) {
      std::ranges::transform(reference, std::back_inserter(hashes_), hash_of);
    }
    std::ranges::sort(hashes_);
  }
  [[nodiscard]] std::size_t of(const Uint256& value) const {
    return std::ranges::equal_range(hashes_, hash_of(value)).size();
  }

 private:
  static std::uint64_t hash_of(const Uint256& value) {
    return value[0] + 3 * value[1] + 5 * value[2] + 7 * value[3];
  }

  std::vector<std::uint64_t> hashes_;
};

// Returns the value that occurs most often. In a tie, it prefers the one that looks like padding.
Uint256 mode_of(std::span<const Uint256> sorted, const Repeats& repeats) {
  if (sorted.front() == sorted.back()) return sorted.front();
  const auto rank = [&](const Uint256& value) {
    return std::pair(std::ranges::equal_range(sorted, value).size(), repeats.of(value));
  };
  return std::ranges::max(sorted, {}, rank);
}

std::vector<WireValues> distinct(std::span<const circom::Witness> references) {
  std::vector<WireValues> result;
  for (const circom::Witness& reference : references) {
    const auto is_same = [&](WireValues other) {
      return std::ranges::equal(other, reference.reveal());
    };
    if (std::ranges::none_of(result, is_same)) result.push_back(reference.reveal());
  }
  return result;
}

}  // namespace

ReferenceSummary summarize(std::span<const circom::Witness> all_references) {
  const std::vector<WireValues> references = distinct(all_references);
  const std::size_t wire_count = references[0].size();
  const Repeats repeats(references);
  ReferenceSummary summary{std::vector<Uint256>(wire_count), std::vector<Change>(wire_count),
                           std::vector<bool>(wire_count)};
  std::vector<bool> neighbours_differ(wire_count / kNeighbours + 1, references.size() == 1);
  std::vector<Uint256> values(references.size());
  for (std::size_t wire = 0; wire < wire_count; ++wire) {
    std::ranges::transform(references, values.begin(), [wire](WireValues of) { return of[wire]; });
    base::heap_sort(values);
    summary.baseline[wire] = mode_of(values, repeats);
    summary.is_long[wire] = std::ranges::any_of(
        values, [](const Uint256& value) { return math::signed_of(value).bits > 64; });
    const bool differs = references.size() == 1 ? repeats.of(values[0]) <= kMaxRepeatsOfData
                                                : values.front() != values.back();
    if (differs) neighbours_differ[wire / kNeighbours] = true;
    if (differs && summary.is_long[wire]) summary.changes[wire] = Change::full;
  }
  for (std::size_t wire = 0; wire < wire_count; ++wire) {
    if (!summary.is_long[wire] && neighbours_differ[wire / kNeighbours]) {
      summary.changes[wire] = Change::small;
    }
  }
  return summary;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
