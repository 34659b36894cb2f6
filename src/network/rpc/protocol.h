#pragma once

#include <cstdint>

#include "base/result.h"
#include "zkp/v1/administration.pb.h"
#include "zkp/v1/worker.pb.h"

// The version of the workers' protocol (api/zkp/v1/worker.proto). It changes only if a message
// changes its meaning, as Assign did in protocol 2. Releases 1 and 2 do not announce their version.
namespace zkp::network::rpc {

inline constexpr std::uint32_t kProtocol = 2;
inline constexpr int kMaxBackgroundEntries = 64;  // The limit for one heartbeat.

// These return `failed_precondition`, with both numbers, if the sender speaks another protocol.
base::Status check_protocol(const v1::Hello& hello);
base::Status check_protocol(const v1::Welcome& welcome);
// Detects a coordinator of protocol 1, whose Welcome is the same as in protocol 2.
base::Status check_protocol(const v1::ClusterDescription& description);

}  // namespace zkp::network::rpc
