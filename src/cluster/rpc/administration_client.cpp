#include "cluster/rpc/administration_client.h"

#include <algorithm>
#include <functional>
#include <future>
#include <thread>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/status.h"
#include "zkp/v1/administration.grpc.pb.h"

namespace zkp::cluster::rpc {
namespace {

using base::Error;
using base::ErrorCode;
using Description = base::Result<v1::ClusterDescription>;

void set_timeout(grpc::ClientContext& context, std::chrono::milliseconds timeout) {
  context.set_deadline(std::chrono::system_clock::now() + timeout);
}

// `failed_precondition` means that the leader has changed.
bool is_retryable(const Error& error) {
  return error.code == ErrorCode::unavailable || error.code == ErrorCode::deadline_exceeded ||
         error.code == ErrorCode::failed_precondition;
}

using AdministrationStub = v1::Administration::Stub;

template <class Request>
Request request_for(const std::string& id) {
  Request request;
  request.set_id(id);
  return request;
}

struct PendingDescription {
  std::unique_ptr<AdministrationStub> stub;
  grpc::ClientContext context;
  v1::DescribeRequest request;
  v1::ClusterDescription description;
  std::promise<grpc::Status> done;
};

Description description_of(const grpc::Status& status, v1::ClusterDescription reply) {
  if (!status.ok()) return from_grpc(status);
  ZKP_CHECK(check_protocols({"caller"}, {"coordinator", reply.protocol()}));
  return reply;
}

}  // namespace

AdministrationClient::AdministrationClient(const Options& options) : options_(options) {
  ZKP_ASSERT(!options_.coordinators.empty() && options_.make_channel);
}

std::vector<Description> AdministrationClient::describe_each() const {
  std::vector<PendingDescription> calls(options_.coordinators.size());
  for (std::size_t i = 0; i < calls.size(); ++i) {
    PendingDescription& call = calls[i];
    call.stub = v1::Administration::NewStub(options_.make_channel(options_.coordinators[i]));
    set_timeout(call.context, options_.describe_timeout);
    call.request.set_protocol(protocol_version());
    call.stub->async()->Describe(
        &call.context, &call.request, &call.description,
        [&call](const grpc::Status& status) { call.done.set_value(status); });
  }
  std::vector<Description> descriptions;
  for (PendingDescription& call : calls) {
    const grpc::Status status = call.done.get_future().get();
    descriptions.push_back(description_of(status, std::move(call.description)));
  }
  return descriptions;
}

const v1::ClusterDescription* leaders_description(const std::vector<Description>& descriptions) {
  const v1::ClusterDescription* best = nullptr;
  for (const Description& description : descriptions) {
    if (!description.ok() || description->role() != "leader") continue;
    if (best == nullptr || description->term() > best->term()) best = &*description;
  }
  return best;
}

base::Result<v1::ClusterDescription> AdministrationClient::describe() const {
  const auto descriptions = describe_each();
  if (const v1::ClusterDescription* leader = leaders_description(descriptions)) return *leader;
  std::string replies;
  for (std::size_t i = 0; i < descriptions.size(); ++i) {
    const Description& reply = descriptions[i];
    replies += fmt::format("{}{}: {}", replies.empty() ? "" : "; ", options_.coordinators[i],
                           reply.ok() ? "is a " + reply->role() : reply.error().message);
  }
  return Error{ErrorCode::unavailable, fmt::format("no coordinator leads ({})", replies)};
}

base::Result<std::string> AdministrationClient::find_leader() const {
  const auto descriptions = describe_each();
  const v1::ClusterDescription* leader = leaders_description(descriptions);
  for (std::size_t i = 0; i < descriptions.size(); ++i) {
    if (leader != nullptr && descriptions[i].ok() && &*descriptions[i] == leader) {
      return options_.coordinators[i];
    }
  }
  for (const Description& reply : descriptions) {  // One of them may speak another protocol.
    if (!reply.ok() && reply.error().code == ErrorCode::failed_precondition) return reply.error();
  }
  return Error{ErrorCode::unavailable, "no coordinator leads at present; try again"};
}

template <class Method, class Request>
base::Status AdministrationClient::ask_leader(Method method, const Request& request) const {
  ZKP_TRY(const std::string leader, find_leader());
  const auto stub = v1::Administration::NewStub(options_.make_channel(leader));
  grpc::ClientContext context;
  set_timeout(context, options_.change_timeout);
  v1::Done done;
  const grpc::Status status = std::invoke(method, *stub, &context, request, &done);
  if (!status.ok()) return from_grpc(status);
  return {};
}

base::Status AdministrationClient::add_coordinator(
    const v1::CoordinatorAddress& coordinator) const {
  const auto add = [&] { return ask_leader(&AdministrationStub::AddCoordinator, coordinator); };
  const auto end = std::chrono::steady_clock::now() + options_.add_retry_timeout;
  base::Status status = add();
  if (status.ok() || !is_retryable(status.error())) return status;
  if (std::ranges::none_of(describe_each(), &Description::ok)) return status;
  base::log_info("{} is not added yet, and attempts continue for up to {} s", coordinator.id(),
                 std::chrono::ceil<std::chrono::seconds>(options_.add_retry_timeout).count());
  while (!status.ok() && is_retryable(status.error()) && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(options_.add_pause);
    status = add();
  }
  return status;
}

base::Status AdministrationClient::remove_coordinator(const std::string& id) const {
  return ask_leader(&AdministrationStub::RemoveCoordinator,
                    request_for<v1::RemoveCoordinatorRequest>(id));
}

base::Status AdministrationClient::transfer_leadership(const std::string& id) const {
  return ask_leader(&AdministrationStub::TransferLeadership,
                    request_for<v1::TransferLeadershipRequest>(id));
}

base::Status AdministrationClient::drain_worker(const std::string& id) const {
  return ask_leader(&AdministrationStub::DrainWorker, request_for<v1::DrainWorkerRequest>(id));
}

base::Status AdministrationClient::release_worker(const std::string& id) const {
  return ask_leader(&AdministrationStub::ReleaseWorker, request_for<v1::ReleaseWorkerRequest>(id));
}

}  // namespace zkp::cluster::rpc
