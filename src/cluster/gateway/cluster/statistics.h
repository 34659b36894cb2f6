#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "cluster/gateway/cluster/history.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves GET /api/v1/statistics. Responses are cached briefly, so that many viewers cause only one
// query. REQUIRES: each project has at most one call at a time.
class Statistics {
 public:
  using Reply = base::Result<io::http::Response>;

  // Responses are cached for the time `reuse`. REQUIRES: `store` and `clock` outlive this object.
  Statistics(std::chrono::milliseconds reuse, store::TaskStore& store, const base::Clock& clock)
      : reuse_(reuse), store_(store), clock_(clock) {}

  Reply get(const io::http::Request& request);

 private:
  using SteadyTime = std::chrono::steady_clock::time_point;
  struct View {
    History history;
    std::optional<Reply> reply;
    SteadyTime made_at, used_at;
  };
  static Reply refresh(History& history, base::Time now);

  const std::chrono::milliseconds reuse_;
  store::TaskStore& store_;
  const base::Clock& clock_;
  std::mutex mutex_;  // The mutex guards the map and View::used_at.
  // The key is the project and the period.
  std::map<std::pair<statement::ProjectId, std::string>, std::shared_ptr<View>> views_;
};

}  // namespace zkp::cluster::gateway
