#include "cluster/gateway/uploads/sweeper.h"

#include <algorithm>
#include <utility>

#include "base/log/log.h"
#include "base/pause.h"
#include "cluster/store/upload_store.h"

namespace zkp::cluster::gateway {
namespace {

// Orphans are parts without an upload. The search for them is rare, as it lists all stored parts.
constexpr unsigned kRoundsBetweenSearches = 12;

}  // namespace

Sweeper::Sweeper(store::Store& store, store::ArtifactStore& artifacts, const base::Clock& clock,
                 std::chrono::milliseconds period)
    : store_(store),
      artifacts_(artifacts),
      clock_(clock),
      thread_([this, period](const std::stop_token& stop) { run(stop, period); }) {}

void Sweeper::run(const std::stop_token& stop, std::chrono::milliseconds period) {
  bool has_failed = false;
  for (unsigned round = 0; base::pause(period, stop); ++round) {
    base::Status swept = remove_ended();
    if (swept.ok() && (has_failed || round % kRoundsBetweenSearches == 0)) swept = remove_orphans();
    if (!std::exchange(has_failed, !swept.ok()) && has_failed) {
      base::log_warning("Uploads that have ended are deleted later: {}", swept.error().message);
    }
  }
}

// Nothing expires after the leader's latest mark, because the time since then may be a gap.
base::Status Sweeper::remove_ended() {
  ZKP_TRY(const auto reading, store_.clock().read());
  const base::Time now =
      std::min(clock_.now(), reading.mark ? reading.mark->time : base::Time::max());
  ZKP_TRY(const auto ended, store_.uploads().remove_ended(now));
  for (const task::TaskId& id : ended) ZKP_CHECK(artifacts_.remove_parts(id));
  return {};
}

// An upload is recorded before its first part, so the parts must be listed before the uploads.
base::Status Sweeper::remove_orphans() {
  ZKP_TRY(const auto with_parts, artifacts_.uploads_with_parts());
  if (with_parts.empty()) return {};
  ZKP_TRY(const auto recorded, store_.uploads().ids());
  for (const task::TaskId& id : with_parts) {
    if (!recorded.contains(id)) ZKP_CHECK(artifacts_.remove_parts(id));
  }
  return {};
}

}  // namespace zkp::cluster::gateway
