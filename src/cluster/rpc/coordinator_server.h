#pragma once

#include <memory>
#include <string>

#include <grpcpp/grpcpp.h>

#include "base/result.h"
#include "cluster/rpc/administration.h"
#include "cluster/rpc/tls.h"
#include "cluster/store/artifact_store.h"
#include "zkp/v1/worker.pb.h"

// The coordinator's side of the workers' protocol. It converts gRPC streams to sessions.
namespace zkp::cluster::rpc {

// The coordinator's handle on one connected worker.
class Session {
 public:
  virtual ~Session() = default;
  // Queues an instruction, and never blocks. After on_closed(), instructions are dropped. If the
  // queue is full because the worker does not read, the stream is closed.
  virtual void send(v1::Instruction instruction) = 0;
  // Sends the queued instructions, then ends the stream.
  virtual void close() = 0;
  [[nodiscard]] virtual std::string peer() const = 0;  // Returns the worker's network address.
};

// Receives the events of all sessions. Calls for one session come in order, one at a time. Calls
// for different sessions are concurrent. They come from gRPC's threads and must not block.
class SessionHandler {
 public:
  virtual ~SessionHandler() = default;
  virtual void on_event(const std::shared_ptr<Session>& session, v1::WorkerEvent event) = 0;
  virtual void on_closed(const std::shared_ptr<Session>& session) = 0;
};

// Serves workers, gateways and operators.
class CoordinatorServer {
 public:
  struct Options {
    std::string listen;  // A HOST:PORT, or empty for only the in-process channel.
    Certificates certificates = nullptr;
    // The version of this program and the reasons for rejected connections, which both appear in
    // ClusterDescription. The server adds its own rejections to the log.
    std::string version;
    std::shared_ptr<io::certificates::RejectionLog> rejections =
        std::make_shared<io::certificates::RejectionLog>();
  };
  // REQUIRES: these objects outlive the server.
  struct Dependencies {
    SessionHandler& sessions;
    AdministrationHandler& administration;
    store::ArtifactStore& artifacts;
  };
  static base::Result<std::unique_ptr<CoordinatorServer>> start(const Options& options,
                                                                const Dependencies& deps);
  virtual ~CoordinatorServer() = default;
  // Returns the actual port, or 0 if there is only the in-process channel.
  [[nodiscard]] virtual int port() const = 0;
  // Returns a channel to this server within the process. REQUIRES: it is not used after stop().
  [[nodiscard]] virtual std::shared_ptr<grpc::Channel> in_process_channel() = 0;
  // Ends all streams. When this returns, on_closed() has been called for each of them.
  virtual void stop() = 0;
};

}  // namespace zkp::cluster::rpc
