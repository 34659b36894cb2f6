#pragma once

#include <memory>
#include <optional>

#include <grpcpp/grpcpp.h>

#include "io/certificates/credentials.h"
#include "io/certificates/rejection_log.h"

// Mutual TLS 1.3 for gRPC, with the certificates of the cluster. A null Certificates pointer means
// that connections are not encrypted.
//
// Both sides check the other's certificate in the handshake: its CA, its expiry, and that the
// server is a coordinator. The server also checks for each call whether the client's role allows
// it. Changed certificates take effect without a restart, for new connections.
namespace zkp::cluster::rpc {

using Certificates = std::shared_ptr<io::certificates::CredentialsFolder>;

std::shared_ptr<grpc::ChannelCredentials> channel_credentials(const Certificates& certificates);

// The server adds the connections and calls that it rejects to `rejections`.
std::shared_ptr<grpc::ServerCredentials> server_credentials(
    const Certificates& certificates,
    const std::shared_ptr<io::certificates::RejectionLog>& rejections);

// Returns the identity in the caller's certificate, or nothing if the connection is unencrypted or
// within this process.
std::optional<io::certificates::Identity> caller_of(const grpc::ServerContextBase& context);

}  // namespace zkp::cluster::rpc
