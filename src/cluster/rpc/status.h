#pragma once

#include <grpcpp/grpcpp.h>

#include "base/result.h"

// The mapping between base::ErrorCode and gRPC's status codes.
namespace zkp::cluster::rpc {

grpc::Status to_grpc(const base::Error& error);
// REQUIRES: !status.ok().
base::Error from_grpc(const grpc::Status& status);

// The largest message that a client accepts. It has room for a task's inputs of at most 32 MiB.
inline constexpr int kMaxMessageBytes = 40 << 20;
// The largest message that a coordinator accepts. It has room for a piece of a file, or for a proof
// with at most 8192 public signals and its receipt, which contains them again.
inline constexpr int kMaxReceivedBytes = 2 << 20;
inline constexpr std::size_t kChunkBytes = 1 << 20;

}  // namespace zkp::cluster::rpc
