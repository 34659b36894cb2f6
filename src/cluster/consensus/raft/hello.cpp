#include "cluster/consensus/raft/hello.h"

#include <fmt/format.h>

#include "cluster/consensus/raft/address.h"
#include "cluster/protocol_version/protocol_version.h"
#include "zkp/v1/cluster.pb.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::string_view kMagic = "zkpR";
constexpr std::uint8_t kTlsHandshake = 22;  // A TLS client sends this byte first.

}  // namespace

base::Bytes encode_hello(const Hello& hello) {
  auto address = encode_address(hello.sender);
  ZKP_ASSERT(address.ok());
  v1::ClusterHello message;
  message.set_protocol(protocol_version());
  message.set_cluster_id(hello.cluster_id);
  message.set_wanted_id(hello.wanted_id);
  message.set_address(*std::move(address));
  const std::string payload = message.SerializeAsString();
  ZKP_ASSERT(payload.size() <= kMaxHelloBytes);
  base::Bytes bytes = base::to_bytes(kMagic);
  bytes.resize(kHelloHeaderBytes);
  base::store_le(bytes.data() + kMagic.size(), static_cast<std::uint32_t>(payload.size()));
  bytes.insert(bytes.end(), payload.begin(), payload.end());
  return bytes;
}

base::Result<std::size_t> decode_hello_header(base::ByteView header) {
  ZKP_ASSERT(header.size() >= kHelloHeaderBytes);
  if (header.front() == kTlsHandshake) {
    return Error{ErrorCode::permission_denied,
                 "the peer uses TLS, but this coordinator has no certificates"};
  }
  if (base::as_text(header.first(kMagic.size())) != kMagic) {
    return Error{ErrorCode::invalid_argument, "hello: the peer is not a coordinator"};
  }
  const std::size_t size = base::load_le<std::uint32_t>(header.data() + kMagic.size());
  if (size == 0 || size > kMaxHelloBytes) {
    return Error{ErrorCode::too_large,
                 fmt::format("hello: {} bytes, expected 1 to {}", size, kMaxHelloBytes)};
  }
  return size;
}

base::Result<Hello> decode_hello(base::ByteView payload) {
  v1::ClusterHello message;
  if (payload.size() > kMaxHelloBytes ||
      !message.ParseFromArray(payload.data(), static_cast<int>(payload.size()))) {
    return Error{ErrorCode::invalid_argument, "hello: the peer is not a coordinator"};
  }
  ZKP_CHECK(check_protocols({"peer", message.protocol()}, {"local coordinator"}));
  Hello hello{.cluster_id = message.cluster_id(), .wanted_id = message.wanted_id()};
  ZKP_TRY(hello.sender, decode_address(message.address()));
  return hello;
}

}  // namespace zkp::cluster::consensus::raft
