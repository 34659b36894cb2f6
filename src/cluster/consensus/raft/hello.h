#pragma once

#include <string>

#include "base/bytes.h"
#include "base/result.h"
#include "cluster/consensus/consensus.h"

namespace zkp::cluster::consensus::raft {

// The first message in each direction of a connection, before Raft's messages. It consists of
// "zkpR", the payload's size (32 bits), and the payload, which is a ClusterHello of cluster.proto.
struct Hello {
  std::string cluster_id;
  std::string wanted_id;  // The client names the coordinator that it wants. A reply has none.
  Member sender;
};
constexpr std::size_t kHelloHeaderBytes = 8;
constexpr std::size_t kMaxHelloBytes = 4096;  // The maximum size of the payload.

// REQUIRES: encode_address() accepts the sender.
base::Bytes encode_hello(const Hello& hello);

// Returns the payload's size. REQUIRES: `header` has kHelloHeaderBytes.
base::Result<std::size_t> decode_hello_header(base::ByteView header);
base::Result<Hello> decode_hello(base::ByteView payload);

}  // namespace zkp::cluster::consensus::raft
