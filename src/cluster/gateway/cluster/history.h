#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/time.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// A time series of a project's tasks over the last kSteps intervals ("steps"). A query is slow, as
// the store reads every task of the interval. Each interval is therefore read only once, except for
// the last 30 seconds, which can still change. Anything older is called "settled".
//
// If the network was busy, the first refresh reads only the latest steps, and later refreshes add
// the earlier ones. This class is not thread-safe.
class History {
 public:
  static constexpr std::int64_t kSteps = 60;

  // REQUIRES: `store` outlives this object.
  History(store::TaskStore& store, statement::ProjectId project, base::Duration step)
      : store_(store), project_(std::move(project)), step_(step) {}

  // Reads the activity since the last call, and then earlier steps until `budget` has elapsed.
  base::Status refresh(base::Time now, std::chrono::milliseconds budget);
  // Returns the body for GET /api/v1/statistics. Without `has_times`, all percentiles are null.
  // REQUIRES: the last refresh() has succeeded.
  [[nodiscard]] nlohmann::ordered_json json(bool has_times = true) const;

 private:
  // The key is the number of the step, counted from 1970-01-01T00:00:00Z.
  using Steps = std::map<std::int64_t, store::Activity>;

  [[nodiscard]] std::int64_t step_of(base::Time time) const {
    return time.time_since_epoch() / step_;
  }
  [[nodiscard]] base::Time start_of(std::int64_t step) const { return base::Time(step * step_); }
  // Reads an interval into `steps`, and adapts max_read_ to the time that the store took. REQUIRES:
  // the interval lies within one step.
  base::Status read(base::Time from, std::optional<base::Time> until, Steps& steps);

  store::TaskStore& store_;
  const statement::ProjectId project_;
  const base::Duration step_;
  Steps past_;    // The steps from `from_` to `settled_`.
  Steps latest_;  // The steps since `settled_`.
  base::Time from_{}, settled_{}, now_{};
  base::Duration max_read_ = std::chrono::seconds(15);  // The longest interval of one query.
};

// Serves GET /api/v1/statistics. What it reads is cached briefly, so that many viewers cause only
// one query. REQUIRES: each project has at most one call at a time.
class Statistics {
 public:
  using Reply = base::Result<io::http::Response>;

  // The cache lasts for the time `reuse`. REQUIRES: `store` and `clock` outlive this object.
  Statistics(std::chrono::milliseconds reuse, store::TaskStore& store, const base::Clock& clock)
      : reuse_(reuse), store_(store), clock_(clock) {}

  Reply get(const io::http::Request& request);

 private:
  using SteadyTime = std::chrono::steady_clock::time_point;
  struct View {
    History history;
    std::optional<base::Status> refreshed;
    SteadyTime made_at, used_at;
  };

  const std::chrono::milliseconds reuse_;
  store::TaskStore& store_;
  const base::Clock& clock_;
  std::mutex mutex_;  // The mutex guards the map and View::used_at.
  // The key is the project and the period.
  std::map<std::pair<statement::ProjectId, std::string>, std::shared_ptr<View>> views_;
};

}  // namespace zkp::cluster::gateway
