#pragma once

#include <functional>
#include <memory>
#include <string>

#include <grpcpp/grpcpp.h>

#include "network/rpc/tls.h"

namespace zkp::network::rpc {

// Returns a channel to the coordinator at HOST:PORT, or an in-process channel.
using ChannelFactory = std::function<std::shared_ptr<grpc::Channel>(const std::string& address)>;

// Creates channels over the network. They connect when they are used. If the peer does not answer a
// ping within 2 s (a frozen process, a broken cable), the connection is closed.
// They use no HTTP proxy.
ChannelFactory open_channels(const Certificates& certificates);
// The same, but with patient pings, because on a slow link these wait behind the bytes of a file.
ChannelFactory open_file_channels(const Certificates& certificates);

// Configures a server to accept the pings of these channels. Its own pings are patient, because they can wait
// behind large inputs. Leases show sooner that a worker is gone.
void allow_pings(grpc::ServerBuilder& builder);

}  // namespace zkp::network::rpc
