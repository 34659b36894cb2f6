#include "network/rpc/channel.h"

#include <chrono>

#include "network/certificates/authority.h"
#include "network/rpc/status.h"

namespace zkp::network::rpc {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kPingEvery{1'000}, kPingTimeout{2'000};
constexpr milliseconds kLeastReconnect{50}, kMostReconnect{1'000};
// A name server may not answer for a coordinator that is gone, and gRPC would wait two minutes.
// This leaves time to ask a second server, which resolvers do after 5 s.
constexpr milliseconds kLookupTimeout{6'000};

int count(milliseconds duration) { return static_cast<int>(duration.count()); }

}  // namespace

ChannelFactory open_channels(const Certificates& certificates) {
  grpc::ChannelArguments arguments;
  arguments.SetMaxReceiveMessageSize(kMostMessageBytes);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, count(kPingEvery));
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, count(kPingTimeout));
  arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
  arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, count(kLeastReconnect));
  arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS, count(kMostReconnect));
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, count(kMostReconnect));
  arguments.SetInt(GRPC_ARG_DNS_ARES_QUERY_TIMEOUT_MS, count(kLookupTimeout));
  arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // channels do not share connections
  if (certificates != nullptr) arguments.SetSslTargetNameOverride(certificates::kCoordinatorName);
  return [certificates, arguments](const std::string& address) {
    return grpc::CreateCustomChannel(address, channel_credentials(certificates), arguments);
  };
}

void allow_pings(grpc::ServerBuilder& builder) {
  builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS,
                             count(kPingEvery) / 2);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_PERMIT_WITHOUT_CALLS, 1);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, count(kPingEvery));
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, count(kPingTimeout));
}

}  // namespace zkp::network::rpc
