#include "statement/timing.h"

namespace zkp::statement {

std::string_view name_of(Timing timing) {
  return plan_work(timing).is_uniform ? "uniform" : "fastest";
}

base::Result<Timing> timing_named(std::string_view name) {
  if (name == "uniform" || name == "default") return Timing::uniform;
  if (name == "fastest") return Timing::fastest;
  return base::Error{base::ErrorCode::invalid_argument,
                     R"(want the timing "uniform" or "fastest")"};
}

base::Result<Timing> timing_of_preparation(std::optional<Timing> named,
                                           std::size_t reference_count) {
  if (reference_count == 0) return named.value_or(Timing::uniform);
  if (!named || !plan_work(*named).is_uniform) return Timing::fastest;
  return base::Error{base::ErrorCode::invalid_argument,
                     R"(references need the timing "fastest", got "uniform")"};
}

}  // namespace zkp::statement
