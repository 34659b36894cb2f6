#pragma once

#include <optional>

#include "cluster/task/stages.h"
#include "zkp/v1/worker.pb.h"

// Converts the times of an attempt's stages to and from protobuf.
namespace zkp::cluster::rpc {

void write_stages(const task::Stages& stages, v1::Succeeded& message);
// Returns nothing if the message has no times, or an impossible one. That is no error,
// because the proof may be valid nevertheless.
std::optional<task::Stages> read_stages(const v1::Succeeded& message);

}  // namespace zkp::cluster::rpc
