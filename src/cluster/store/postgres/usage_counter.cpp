#include "cluster/store/postgres/usage_counter.h"

#include "base/pause.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr std::uint64_t kTasksPerCount = 5000;
// While there is more to count, the short pause leaves the database time for tasks.
constexpr std::chrono::milliseconds kCountInterval{3000}, kPauseWhileBehind{200};

// The commit waits neither for the disk nor for the standby. If it is lost, its tasks are counted
// again.
constexpr PgQuery kCountUsage{
    "count_usage", "SELECT count_usage($1), set_config('synchronous_commit', 'off', true)"};

}  // namespace

void UsageCounter::keep_counting() {
  std::call_once(started_, [this] {
    thread_ = std::jthread([this](const std::stop_token& stop) { count_until(stop); });
  });
}

base::Result<bool> UsageCounter::count_some() {
  ZKP_TRY(const Rows rows, pool_.write(kCountUsage, Params().count(kTasksPerCount)));
  return rows.flag(0, 0);
}

// A count that began after this call has seen all that the caller knows of, so callers share it.
bool UsageCounter::catch_up() {
  const std::uint64_t begun_before = counts_begun_;
  const std::lock_guard lock(mutex_);
  if (counts_begun_ == begun_before) {
    ++counts_begun_;
    const auto done = count_some();
    has_caught_up_ = done.ok() && *done;
  }
  return has_caught_up_;
}

void UsageCounter::count_until(const std::stop_token& stop) {
  std::chrono::milliseconds pause = kCountInterval;
  while (base::pause(pause, stop)) {
    const auto done = count_some();
    pause = done.ok() && !*done ? kPauseWhileBehind : kCountInterval;
  }
}

}  // namespace zkp::cluster::store::postgres
