#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

// Converts C-Raft's failures to errors and messages.
struct raft_io;

namespace zkp::cluster::consensus::raft {

// Converts one of C-Raft's codes. `what` names the operation that failed.
base::Error error_of(int code, std::string_view what);

// Returns and clears the message about C-Raft's last I/O failure, which is empty if there was none.
std::string take_message(raft_io& io);

}  // namespace zkp::cluster::consensus::raft
