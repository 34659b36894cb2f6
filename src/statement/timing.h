#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace zkp::statement {

// How much the time of a proof may depend on its witness (docs/SECURITY.md). Caches store the numbers.
enum class Timing : std::uint8_t {
  standard = 0,  // Users call this "default". The time reveals no more than with an unprepared key.
  fastest = 1,   // A prepared key skips all work that the witness allows.
  uniform = 2,   // The work is the same for every witness of the circuit.
};

// Returns "default", "fastest" or "uniform".
std::string_view name_of(Timing timing);
// Fails with invalid_argument for any other name.
base::Result<Timing> timing_named(std::string_view name);

// Fails with invalid_argument if a key with this timing is to be prepared with references.
base::Status check_references_allowed(Timing timing, std::size_t reference_count);

// Whoever asks for Timing::fastest is told this once.
inline constexpr const char* kFastestTimingNotice =
    "With the timing \"fastest\", the time of a single proof can reveal private inputs, such as "
    "the length of a message, to whoever sees how long it took. The timing \"uniform\" prevents "
    "that";

// Returns what somebody is told who asks a network for Timing::fastest.
inline std::string fastest_notice_for_network() {
  return std::string(kFastestTimingNotice) +
         ". Every API key of the project sees that time, as prove_ms of each task, and so do the "
         "receivers of webhooks and traces";
}

}  // namespace zkp::statement
