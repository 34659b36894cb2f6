#pragma once

#include <functional>
#include <memory>
#include <string>

#include <grpcpp/grpcpp.h>

#include "base/result.h"
#include "cluster/rpc/tls.h"
#include "zkp/v1/administration.pb.h"

// The coordinator's side of the protocol for gateways and operators.
namespace zkp::cluster::rpc {

// Implementations must be thread-safe and must not block: gRPC's threads call them.
class AdministrationHandler {
 public:
  // The handler must call this callback exactly once, from any thread.
  using Done = std::function<void(base::Status)>;

  virtual ~AdministrationHandler() = default;
  virtual v1::ClusterDescription describe() = 0;
  // The following requests end with `failed_precondition`, and change nothing, if another
  // coordinator leads. After `unavailable`, they may still take effect.
  virtual void add_coordinator(const v1::CoordinatorAddress& coordinator, Done done) = 0;
  virtual void remove_coordinator(const std::string& id, Done done) = 0;
  virtual void transfer_leadership(const std::string& id, Done done) = 0;
  // Stops giving new tasks to the worker. It does not wait for the worker's running tasks.
  virtual void drain_worker(const std::string& id, Done done) = 0;
  // Ends the worker's quarantine. It does not undo drain_worker().
  virtual void release_worker(const std::string& id, Done done) = 0;
};

// The facts about this process that the service adds to a ClusterDescription, besides the time.
struct ProcessDetails {
  std::string version;
  Certificates certificates;  // The description gives their expiry. Null means no TLS.
  std::shared_ptr<io::certificates::RejectionLog> rejections =
      std::make_shared<io::certificates::RejectionLog>();
};

// Creates the service, for registration with a server. REQUIRES: the handler outlives it.
std::unique_ptr<grpc::Service> serve_administration(AdministrationHandler& handler,
                                                    ProcessDetails details = {});

}  // namespace zkp::cluster::rpc
