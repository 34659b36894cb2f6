#pragma once

#include <iosfwd>

namespace zkp::base {

// Redirects the log to `stream`, without timestamps, because a simulation has its own clock.
// REQUIRES: no other thread logs, and the stream outlives all logging.
void log_to_stream(std::ostream& stream);

}  // namespace zkp::base
