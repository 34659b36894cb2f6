#include "prover/circom/witness/unrolled/stored_steps.h"

#include "base/os/large_pages.h"
#include "prover/circom/witness/inputs/wasm_reader.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

// Increase this whenever a step's meaning or layout changes, or a bug in this folder is fixed.
constexpr std::uint32_t kStepsVersion = 2;

constexpr std::size_t kMaxPlaceBytes = 600;

struct StepsHead {
  std::uint32_t version, witness_size, small_places, wide_places, omits_logs;
};

}  // namespace

void write_steps(const Steps& steps, base::ArrayWriter& out) {
  out.add(std::vector<StepsHead>{
      {kStepsVersion, steps.witness_size, steps.small_places, steps.wide_places, 0}});
  out.add(steps.inputs);
  out.add(steps.small_constants);
  out.add(steps.wide_constants);
  out.add(steps.steps);
  out.add(std::vector<std::uint8_t>{steps.guesses_paths.value_or(true)});
  out.add(steps.ranges ? *steps.ranges : WireRanges());
  out.add(std::vector(steps.log_texts.begin(), steps.log_texts.end()));
  out.add(std::vector(steps.place_of_guess.begin(), steps.place_of_guess.end()));
}

std::shared_ptr<Steps> read_steps(base::ArrayReader& in) {
  const auto head = in.copy<StepsHead>();
  auto steps = std::make_shared<Steps>();
  steps->inputs = in.copy<Signal>();
  steps->small_constants = in.copy<std::int64_t>();
  steps->wide_constants = in.copy<Uint256>();
  const auto stored = in.view<Step>();
  steps->steps.reserve(stored.size());
  base::ask_for_large_pages(steps->steps.data(), stored.size_bytes());
  steps->steps.assign(stored.begin(), stored.end());
  // A stored cache of a key may end after the steps, or after the next array.
  if (!in.is_complete()) {
    const auto guesses = in.view<std::uint8_t>();
    if (guesses.size() != 1) return nullptr;
    steps->guesses_paths = guesses[0] != 0;
  }
  if (!in.is_complete()) {
    if (auto ranges = in.copy<ValueRange>(); !head.empty() && ranges.size() == head[0].witness_size)
      steps->ranges = std::make_shared<const WireRanges>(std::move(ranges));
    steps->log_texts = base::as_text(in.view<std::uint8_t>());
    steps->place_of_guess = printable(in.view<std::uint8_t>(), kMaxPlaceBytes);
  }
  if (head.size() != 1 || head[0].version != kStepsVersion || head[0].omits_logs != 0)
    return nullptr;
  steps->witness_size = head[0].witness_size;
  steps->small_places = head[0].small_places;
  steps->wide_places = head[0].wide_places;
  return steps->is_valid() ? steps : nullptr;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
