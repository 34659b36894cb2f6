#include "cluster/rpc/channel.h"

#include <absl/synchronization/mutex.h>

#include "cluster/rpc/status.h"
#include "io/certificates/authority.h"

namespace zkp::cluster::rpc {
namespace {

using std::chrono::milliseconds;

struct Timing {
  milliseconds after_silence, timeout;  // The silence before a ping, and the wait for its answer.
  milliseconds first_reconnect{50};     // The pause before the first attempt to reconnect.
};
constexpr milliseconds kQuickPing{1'000};  // open_channels() pings after this much silence.
constexpr Timing kSlowLinkTiming{milliseconds(10'000), milliseconds(60'000)};
// The bounds of the reconnect backoff. gRPC also uses the upper one as the timeout of a handshake.
// A caller that needs a failed channel sooner resets its backoff.
constexpr milliseconds kMinReconnect{2'000}, kMaxReconnect = kMaxHandshakeTime;
// The timeout of a DNS query, which may get no answer for a coordinator that is gone. gRPC's
// default is two minutes. This one leaves time for a second name server, which is asked after 5 s.
constexpr milliseconds kLookupTimeout{6'000};
// A restarted coordinator may have a new address, so its name may be resolved again after this
// time. gRPC's default is 30 s.
constexpr milliseconds kMinLookupInterval{1'000};

int count(milliseconds duration) { return static_cast<int>(duration.count()); }

// Debian builds Abseil with deadlock detection, for which every gRPC lock updates one global graph.
void skip_deadlock_detection() {
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
}

ChannelFactory channels_with(const Timing& timing, const Certificates& certificates) {
  skip_deadlock_detection();
  grpc::ChannelArguments arguments;
  arguments.SetMaxReceiveMessageSize(kMaxMessageBytes);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, count(timing.after_silence));
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, count(timing.timeout));
  arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
  arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
  arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, count(timing.first_reconnect));
  arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS, count(kMaxReconnect));
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, count(kMaxReconnect));
  arguments.SetInt(GRPC_ARG_DNS_ARES_QUERY_TIMEOUT_MS, count(kLookupTimeout));
  arguments.SetInt(GRPC_ARG_DNS_MIN_TIME_BETWEEN_RESOLUTIONS_MS, count(kMinLookupInterval));
  arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // Channels share no connections.
  if (certificates != nullptr)
    arguments.SetSslTargetNameOverride(io::certificates::kCoordinatorName);
  return [certificates, arguments](const std::string& address) {
    return grpc::CreateCustomChannel(address, channel_credentials(certificates), arguments);
  };
}

}  // namespace

ChannelFactory open_channels(const Certificates& certificates, std::chrono::seconds ping_timeout) {
  return channels_with({kQuickPing, ping_timeout, kMinReconnect}, certificates);
}

ChannelFactory open_file_channels(const Certificates& certificates) {
  return channels_with(kSlowLinkTiming, certificates);
}

void allow_pings(grpc::ServerBuilder& builder) {
  builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS,
                             count(kQuickPing) / 2);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_PERMIT_WITHOUT_CALLS, 1);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, count(kSlowLinkTiming.after_silence));
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, count(kSlowLinkTiming.timeout));
}

}  // namespace zkp::cluster::rpc
