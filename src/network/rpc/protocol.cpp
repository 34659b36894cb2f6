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

base::Status check_protocol(const v1::Hello& hello) {
  if (hello.protocol() != 0) return compare({.worker = hello.protocol()});
  return compare({.worker = hello.process_id().empty() ? 1U : 2U});
}

base::Status check_protocol(const v1::Welcome& welcome) {
  return compare({.coordinator = welcome.protocol() == 0 ? 2 : welcome.protocol()});
}

base::Status check_protocol(const v1::ClusterDescription& description) {
  return description.unix_time_ms() == 0 ? compare({.coordinator = 1}) : base::Status();
}

}  // namespace zkp::network::rpc
