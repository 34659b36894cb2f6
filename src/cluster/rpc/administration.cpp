#include "cluster/rpc/administration.h"

#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/status.h"
#include "zkp/v1/administration.grpc.pb.h"

namespace zkp::cluster::rpc {
namespace {

class AdministrationService final : public v1::Administration::CallbackService {
 public:
  AdministrationService(AdministrationHandler& handler, ProcessDetails details)
      : handler_(handler), details_(std::move(details)) {}

  grpc::ServerUnaryReactor* Describe(grpc::CallbackServerContext* context,
                                     const v1::DescribeRequest* request,
                                     v1::ClusterDescription* description) override {
    const base::Status protocol = check_protocols({"caller", request->protocol()}, {"coordinator"});
    if (protocol.ok()) {
      *description = handler_.describe();
      add_details(*description);
    }
    grpc::ServerUnaryReactor* reactor = context->DefaultReactor();
    const AdministrationHandler::Done done = finish(*reactor);
    done(protocol);
    return reactor;
  }
  grpc::ServerUnaryReactor* AddCoordinator(grpc::CallbackServerContext* context,
                                           const v1::CoordinatorAddress* request,
                                           v1::Done*) override {
    grpc::ServerUnaryReactor* reactor = context->DefaultReactor();
    handler_.add_coordinator(*request, finish(*reactor));
    return reactor;
  }
  grpc::ServerUnaryReactor* RemoveCoordinator(grpc::CallbackServerContext* context,
                                              const v1::RemoveCoordinatorRequest* request,
                                              v1::Done*) override {
    grpc::ServerUnaryReactor* reactor = context->DefaultReactor();
    handler_.remove_coordinator(request->id(), finish(*reactor));
    return reactor;
  }
  grpc::ServerUnaryReactor* TransferLeadership(grpc::CallbackServerContext* context,
                                               const v1::TransferLeadershipRequest* request,
                                               v1::Done*) override {
    grpc::ServerUnaryReactor* reactor = context->DefaultReactor();
    handler_.transfer_leadership(request->id(), finish(*reactor));
    return reactor;
  }
  grpc::ServerUnaryReactor* DrainWorker(grpc::CallbackServerContext* context,
                                        const v1::DrainWorkerRequest* request, v1::Done*) override {
    grpc::ServerUnaryReactor* reactor = context->DefaultReactor();
    handler_.drain_worker(request->id(), finish(*reactor));
    return reactor;
  }
  grpc::ServerUnaryReactor* ReleaseWorker(grpc::CallbackServerContext* context,
                                          const v1::ReleaseWorkerRequest* request,
                                          v1::Done*) override {
    grpc::ServerUnaryReactor* reactor = context->DefaultReactor();
    handler_.release_worker(request->id(), finish(*reactor));
    return reactor;
  }

 private:
  void add_details(v1::ClusterDescription& description) const {
    description.set_protocol(protocol_version());
    description.set_version(details_.version);
    description.set_unix_time_ms(base::to_unix_ms(base::SystemClock().now()));
    if (details_.certificates != nullptr) {
      const base::Time expires = details_.certificates->current()->expires;
      description.set_certificate_expires_ms(base::to_unix_ms(expires));
    }
    for (std::string& reason : details_.rejections->latest()) {
      description.add_rejections(std::move(reason));
    }
  }

  // Returns a callback that finishes the call. The reactor lives until then.
  static AdministrationHandler::Done finish(grpc::ServerUnaryReactor& reactor) {
    return [&reactor](const base::Status& status) {
      reactor.Finish(status.ok() ? grpc::Status::OK : to_grpc(status.error()));
    };
  }

  AdministrationHandler& handler_;
  const ProcessDetails details_;
};

}  // namespace

std::unique_ptr<grpc::Service> serve_administration(AdministrationHandler& handler,
                                                    ProcessDetails details) {
  return std::make_unique<AdministrationService>(handler, std::move(details));
}

}  // namespace zkp::cluster::rpc
