#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/result.h"

namespace zkp::statement {

// How much the time of a proof may depend on its witness (docs/SECURITY.md). Caches store the numbers.
enum class Timing : std::uint8_t {
  fastest = 1,  // A proof skips all work that its witness allows.
  uniform = 2,  // The work is the same for every witness of the circuit. This is the default.
};

// Returns "fastest" or "uniform".
std::string_view name_of(Timing timing);
// Also takes "default", for uniform. Fails with invalid_argument for any other name.
base::Result<Timing> timing_named(std::string_view name);

// How a witness, a proof or a preparation is done.
struct WorkPlan {
  // If this is set, the witness comes from unrolled steps without branches, each sum has masks or
  // proved ranges, and no reference is used.
  bool is_uniform;
  bool uses_cache;
};

// Decides how to work for a caller who wants this timing, with a key that may have a cache. Only the
// caller can give up uniformity: a cache that was made for `fastest` is left unused otherwise.
constexpr WorkPlan plan_work(Timing wanted, std::optional<Timing> of_cache = {}) {
  const bool is_uniform = wanted != Timing::fastest;
  return {.is_uniform = is_uniform,
          .uses_cache = of_cache && (!is_uniform || of_cache != Timing::fastest)};
}

// Returns the timing of a preparation. Whoever gives references and names no timing asks for
// `fastest`. Fails with invalid_argument if the named timing allows no references.
base::Result<Timing> timing_of_preparation(std::optional<Timing> named,
                                           std::size_t reference_count);

// Whoever prepares a key or registers a circuit for Timing::fastest is told this.
inline constexpr const char* kFastestTimingNotice =
    "With the timing \"fastest\", the time of a single proof can reveal private inputs, such as "
    "the length of a message, to whoever sees how long it took";

}  // namespace zkp::statement
