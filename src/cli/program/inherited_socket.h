#pragma once

#include <optional>

#include "base/result.h"

namespace zkp::apps {

// Returns the listening socket that systemd passed to this process (LISTEN_PID is this process,
// LISTEN_FDS is 1), or nothing if there is none. invalid_argument if there are several sockets.
base::Result<std::optional<int>> inherited_socket();

}  // namespace zkp::apps
