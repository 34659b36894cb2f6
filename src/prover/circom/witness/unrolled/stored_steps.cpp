#include "prover/circom/witness/unrolled/stored_steps.h"

#include "base/os/large_pages.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

// Increase this whenever a step's meaning or layout changes, or a bug in this folder is fixed.
constexpr std::uint32_t kStepsVersion = 2;

struct StepsHead {
  std::uint32_t version, witness_size, small_places, wide_places, omits_logs;
};

}  // namespace

void write_steps(const Steps& steps, base::ArrayWriter& out, Timing timing) {
  out.add(std::vector<StepsHead>{{kStepsVersion, steps.witness_size, steps.small_places,
                                  steps.wide_places, steps.omits_logs ? 1U : 0U}});
  out.add(steps.inputs);
  out.add(steps.small_constants);
  out.add(steps.wide_constants);
  out.add(steps.steps);
  // Caches for Timing::fastest have version 2, which lacks this array.
  if (timing != Timing::fastest && steps.guesses_paths) {
    out.add(std::vector<std::uint8_t>{*steps.guesses_paths});
  }
}

std::shared_ptr<const Steps> read_steps(base::ArrayReader& in) {
  const auto head = in.copy<StepsHead>();
  auto steps = std::make_shared<Steps>();
  steps->inputs = in.copy<Signal>();
  steps->small_constants = in.copy<std::int64_t>();
  steps->wide_constants = in.copy<Uint256>();
  const auto stored = in.view<Step>();
  steps->steps.reserve(stored.size());
  base::ask_for_large_pages(steps->steps.data(), stored.size_bytes());
  steps->steps.assign(stored.begin(), stored.end());
  if (!in.is_complete()) {
    const auto guesses = in.view<std::uint8_t>();
    if (guesses.size() != 1) return nullptr;
    steps->guesses_paths = guesses[0] != 0;
  }
  if (head.size() != 1 || head[0].version != kStepsVersion) return nullptr;
  steps->witness_size = head[0].witness_size;
  steps->small_places = head[0].small_places;
  steps->wide_places = head[0].wide_places;
  steps->omits_logs = head[0].omits_logs != 0;
  return steps->is_valid() ? steps : nullptr;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
