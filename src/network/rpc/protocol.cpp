#include "network/rpc/protocol.h"

#include <fmt/format.h>

namespace zkp::network::rpc {
namespace {

struct Protocols {
  std::uint32_t worker = kProtocol, coordinator = kProtocol;
};

base::Status compare(const Protocols& spoken) {
  if (spoken.worker == spoken.coordinator) return {};
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("the worker speaks protocol {}, and the coordinator protocol {}. Upgrade the {}",
                  spoken.worker, spoken.coordinator,
                  spoken.worker < spoken.coordinator ? "worker" : "coordinator")};
}

}  // namespace

base::Status check_protocol(const v1::Hello& of_worker) {
  if (of_worker.protocol() != 0) return compare({.worker = of_worker.protocol()});
  return compare({.worker = of_worker.process_id().empty() ? 1U : 2U});
}

base::Status check_protocol(const v1::Welcome& of_leader) {
  return compare({.coordinator = of_leader.protocol() == 0 ? 2 : of_leader.protocol()});
}

base::Status check_protocol(const v1::ClusterDescription& of_coordinator) {
  return of_coordinator.unix_time_ms() == 0 ? compare({.coordinator = 1}) : base::Status();
}

}  // namespace zkp::network::rpc
