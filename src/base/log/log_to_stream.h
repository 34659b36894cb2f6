#pragma once

#include <iosfwd>

namespace zkp::base {

// Writes the log's lines to `stream` from now on, without times: simulations have a time of their
// own. REQUIRES: no other thread logs; the stream outlives the logging.
void log_to_stream(std::ostream& stream);

}  // namespace zkp::base
