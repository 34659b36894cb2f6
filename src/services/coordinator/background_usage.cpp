#include "services/coordinator/background_usage.h"

#include <algorithm>

#include "base/log/log.h"
#include "network/rpc/protocol.h"

namespace zkp::services::coordinator {
namespace {

constexpr base::Duration kMaxBackgroundTime = std::chrono::days(1);

base::Status count_entry(const v1::Heartbeat::BackgroundWork& work,
                         network::store::AccountStore& accounts, base::Time now) {
  ZKP_TRY(const auto project, statement::ProjectId::parse(work.project()));
  ZKP_TRY(const auto circuit, statement::CircuitId::parse(work.circuit_id()));
  const base::Duration time(work.cpu_ms());
  if (time > kMaxBackgroundTime) {
    return base::Error{base::ErrorCode::invalid_argument, "it is longer than a day"};
  }
  if (circuit.registered() != nullptr && circuit.name().project != project) {
    return base::Error{base::ErrorCode::invalid_argument, "the circuit is another project's"};
  }
  return accounts.add_worker_time(project, circuit, time, now);
}

}  // namespace

void count_background_work(const v1::Heartbeat& heartbeat, network::store::AccountStore& accounts,
                           base::Time now) {
  const int count = std::min(heartbeat.background_size(), network::rpc::kMaxBackgroundEntries);
  for (int i = 0; i < count; ++i) {
    const base::Status counted = count_entry(heartbeat.background(i), accounts, now);
    if (counted.ok()) continue;
    base::log_warning("A worker's background work is not counted: {}", counted.error().message);
  }
}

}  // namespace zkp::services::coordinator
