#include "cluster/coordinator/background_usage.h"

#include <algorithm>

#include "base/log/log.h"
#include "cluster/rpc/coordinator_link.h"

namespace zkp::cluster::coordinator {
namespace {

// Work is reported when it ends, so this much may have been done before the worker connected.
constexpr base::Duration kMaxEarlierWork = std::chrono::minutes(10);

base::Status count_entry(const v1::Heartbeat::BackgroundWork& work, store::AccountStore& accounts,
                         base::Time now) {
  ZKP_TRY(const auto project, statement::ProjectId::parse(work.project()));
  ZKP_TRY(const auto circuit, statement::CircuitId::parse(work.circuit_id()));
  const base::Duration time(work.cpu_ms());
  if (circuit.registered() != nullptr && circuit.name().project != project) {
    return base::Error{base::ErrorCode::invalid_argument, "the circuit is another project's"};
  }
  return accounts.add_worker_time(project, circuit, time, now);
}

}  // namespace

void BackgroundAllowance::limit(v1::Heartbeat& heartbeat, Clock::time_point now) {
  const auto allowed =
      kMaxEarlierWork + 2 * std::chrono::floor<base::Duration>(now - connected_at_);
  auto entries = std::move(*heartbeat.mutable_background());
  heartbeat.clear_background();
  for (v1::Heartbeat::BackgroundWork& work : entries) {
    const base::Duration time = std::min(base::Duration(work.cpu_ms()), allowed - reported_);
    if (time.count() <= 0) continue;
    reported_ += time;
    work.set_cpu_ms(static_cast<std::uint32_t>(time.count()));
    *heartbeat.add_background() = std::move(work);
  }
}

void count_background_work(const v1::Heartbeat& heartbeat, store::AccountStore& accounts,
                           base::Time now) {
  const int count = std::min(heartbeat.background_size(), rpc::kMaxBackgroundEntries);
  for (int i = 0; i < count; ++i) {
    const base::Status counted = count_entry(heartbeat.background(i), accounts, now);
    if (counted.ok()) continue;
    base::log_warning("A worker's background work is not counted: {}", counted.error().message);
  }
}

}  // namespace zkp::cluster::coordinator
