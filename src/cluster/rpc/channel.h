#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include <grpcpp/grpcpp.h>

#include "cluster/rpc/tls.h"

// Creates gRPC channels to coordinators, and sets the keepalive pings of both sides.
namespace zkp::cluster::rpc {

// Returns a channel to the coordinator at HOST:PORT, or an in-process channel.
using ChannelFactory = std::function<std::shared_ptr<grpc::Channel>(const std::string& address)>;

// The time limit for connecting to a coordinator, including TLS. With a shorter one, clients of a
// busy coordinator would keep restarting their handshakes, and none would finish.
inline constexpr std::chrono::seconds kMaxHandshakeTime{20};

// Creates channels over the network. They connect when they are used. If the peer does not answer a
// ping in time (a frozen process, a broken cable), the connection is closed. The channels use no
// HTTP proxy.
ChannelFactory open_channels(const Certificates& certificates,
                             std::chrono::seconds ping_timeout = std::chrono::seconds(2));
// Works like open_channels(), but with a long ping timeout, because on a slow link pings wait
// behind the bytes of a file.
ChannelFactory open_file_channels(const Certificates& certificates);

// Configures a server to accept the pings of these channels. Its own pings have a long timeout,
// because they can wait behind large inputs. Leases show sooner that a worker is gone.
void allow_pings(grpc::ServerBuilder& builder);

}  // namespace zkp::cluster::rpc
