#pragma once

#include <chrono>
#include <map>

#include <nlohmann/json.hpp>

#include "base/time.h"
#include "network/store/store.h"

namespace zkp::services::gateway {

// What happened to a project's tasks during the last kSteps steps of time. The data comes from the store.
// The store reads each task, so the history asks for each interval only once, except for the last 30
// seconds, which can still change.
//
// If the network was busy, the first refresh reads only the latest steps. The next ones read the earlier
// steps. Single-threaded.
class History {
 public:
  static constexpr std::int64_t kSteps = 60;

  // REQUIRES: `store` outlives this object.
  History(network::store::Store& store, statement::ProjectId project, base::Duration step)
      : store_(store), project_(std::move(project)), step_(step) {}

  // Reads what is new, and then earlier steps until `budget` is used up.
  base::Status refresh(base::Time now, std::chrono::milliseconds budget);
  // The response of GET /api/v1/statistics. REQUIRES: the last refresh() was successful.
  [[nodiscard]] nlohmann::ordered_json json() const;

 private:
  // By the number of the step, which counts from 1970-01-01T00:00:00Z.
  using Steps = std::map<std::int64_t, network::store::Activity>;

  [[nodiscard]] std::int64_t step_of(base::Time time) const {
    return time.time_since_epoch() / step_;
  }
  [[nodiscard]] base::Time start_of(std::int64_t step) const { return base::Time(step * step_); }
  // Adapts max_read_ to the time that the store takes. REQUIRES: the interval is within one step.
  base::Status read(base::Time from, std::optional<base::Time> until, Steps& steps);

  network::store::Store& store_;
  const statement::ProjectId project_;
  const base::Duration step_;
  Steps past_;    // everything from `from_` to `settled_`
  Steps latest_;  // everything since `settled_`
  base::Time from_{}, settled_{}, now_{};
  base::Duration max_read_ = std::chrono::seconds(15);  // in one call of the store
};

}  // namespace zkp::services::gateway
