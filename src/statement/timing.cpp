#include "statement/timing.h"

#include <array>

namespace zkp::statement {
namespace {

constexpr std::array<std::string_view, 3> kTimingNames = {"default", "fastest", "uniform"};

}  // namespace

std::string_view name_of(Timing timing) { return kTimingNames[static_cast<std::size_t>(timing)]; }

base::Result<Timing> timing_named(std::string_view name) {
  for (std::size_t i = 0; i < kTimingNames.size(); ++i) {
    if (name == kTimingNames[i]) return static_cast<Timing>(i);
  }
  return base::Error{base::ErrorCode::invalid_argument,
                     R"(want the timing "default", "fastest" or "uniform")"};
}

base::Status check_references_allowed(Timing timing, std::size_t reference_count) {
  if (reference_count == 0 || timing == Timing::fastest) return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      R"(references need the timing "fastest", got ")" + std::string(name_of(timing)) + '"'};
}

}  // namespace zkp::statement
